/// The mistakes in the spec of a pod that a kubelet finds, with the kubelet's messages.
///
/// Invariant: a check reads only objects of the API. What depends on the content of an image or of
/// a host is taken to be right, so that no pod is refused which some real node would run.
///
/// Called by `node`, `node.pod` and `node.stream`. Threads: any.
@NullMarked
package io.leme.simulation.node.check;

import org.jspecify.annotations.NullMarked;
