/// The controllers that deal with failed and deleted nodes: node lifecycle sets their conditions
/// and taints, taint eviction deletes the pods that do not tolerate these, and the pod garbage
/// collector removes the pods that no kubelet will remove.
///
/// All waits run on the monotonic clock, and trust no timestamp. As in Kubernetes, they begin anew
/// when the controllers start.
@NullMarked
package io.leme.controllers.nodelifecycle;

import org.jspecify.annotations.NullMarked;
