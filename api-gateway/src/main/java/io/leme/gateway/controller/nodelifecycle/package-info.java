/// The controllers that deal with failed and deleted nodes: node lifecycle sets their conditions
/// and taints, taint eviction deletes the pods that do not tolerate these, and the pod garbage
/// collector removes the pods that no kubelet will remove.
///
/// Heartbeats are watched in wall time; tolerations and the wait for a deleted node run in cluster
/// time. As in Kubernetes, all three waits begin anew when the controllers start.
@NullMarked
package io.leme.gateway.controller.nodelifecycle;

import org.jspecify.annotations.NullMarked;
