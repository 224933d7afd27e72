/// The life of a pod on a simulated node, as a function from the stored pod and the time to its
/// next status. A stage is an annotation that tells a container how to behave; a run lasts from one
/// start of a container to its exit.
///
/// Invariants: all progress is in the status, so a pod goes on after a restart of the process. A
/// container is stored as terminated only if it will not run again. The kubelet's checks read only
/// API objects. They assume that images and hosts are suitable, so that no pod is refused which
/// some real node would run.
@NullMarked
package io.leme.simulation.node.pod;

import org.jspecify.annotations.NullMarked;
