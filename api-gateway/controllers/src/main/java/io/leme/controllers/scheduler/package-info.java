/// The scheduler: kube-scheduler's default profile for pods whose `schedulerName` is
/// `default-scheduler`.
///
/// One loop owns the model of the cluster and the queue of pending pods, and makes all decisions.
/// It sends no requests. Listeners and writers reach it through an inbox; bindings, conditions and
/// preemptions are written in parallel.
///
/// A pod that fits nowhere is tried again only after a change that could help it. After a restart
/// everything is rebuilt from the objects, including `status.nominatedNodeName`.
@NullMarked
package io.leme.controllers.scheduler;

import org.jspecify.annotations.NullMarked;
