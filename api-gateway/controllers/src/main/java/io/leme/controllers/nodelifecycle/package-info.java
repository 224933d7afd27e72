/// The controllers that deal with failed and deleted nodes: node lifecycle sets their conditions
/// and taints, taint eviction deletes the pods that do not tolerate these, and the pod garbage
/// collector removes the pods that no kubelet will remove.
///
/// Heartbeats are watched in wall time. Tolerations, the wait for a deleted node, and the grace
/// period of a simulated node that is told to be silent run in cluster time. As in Kubernetes, all
/// these waits begin anew when the controllers start.
@NullMarked
package io.leme.controllers.nodelifecycle;

import org.jspecify.annotations.NullMarked;
