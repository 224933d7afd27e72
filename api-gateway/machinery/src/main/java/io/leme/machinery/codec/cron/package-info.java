/// The schedules of CronJobs: their syntax, for validation, and their times, for the controller.
/// The errors have the messages of Kubernetes.
@NullMarked
package io.leme.machinery.codec.cron;

import org.jspecify.annotations.NullMarked;
