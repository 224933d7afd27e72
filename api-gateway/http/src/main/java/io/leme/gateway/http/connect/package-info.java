/// The subresources that a kubelet or a pod answers: `log`, `exec`, `attach` and `portforward` of
/// pods, and `proxy` of pods, services and nodes.
///
/// [ConnectHandler] authorizes and admits a request. [ObjectTargets] finds its pod and node, and a
/// [Kubelet] answers it: a real one over the network, or a [ContainerSimulation].
///
/// Invariants: the caller's credentials never reach a backend, no connection is opened for a
/// simulated node or its pods, and the [StreamBudget] is charged before a backend is asked.
///
/// Threads: that of the request.
@NullMarked
package io.leme.gateway.http.connect;

import org.jspecify.annotations.NullMarked;
