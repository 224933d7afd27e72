/// Runs Jobs and CronJobs, and deletes Jobs when their time to live has passed.
///
/// A pod is _tracked_ while it has the finalizer `batch.kubernetes.io/job-tracking`. A finished pod
/// is counted in three writes, as in Kubernetes: its uid goes into `uncountedTerminatedPods`, its
/// finalizer is removed, and the uid is replaced by an increment of the counter. After an
/// interruption between any two of them, the pod is still counted exactly once.
///
/// A scheduled time starts at most one Job: the Job is named after its minute, and
/// `status.lastScheduleTime` records the time before the controller may delete the Job.
@NullMarked
package io.leme.controllers.job;

import org.jspecify.annotations.NullMarked;
