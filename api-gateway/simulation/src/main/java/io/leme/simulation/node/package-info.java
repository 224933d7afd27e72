/// Simulated nodes: the part of the kubelet for each Node with the label
/// `simulation.leme.io/node=true`. All of them share a few work queues, and each writes as the user
/// `system:node:NAME`.
///
/// Invariant: nodes and pods resume from their stored state after a restart. State in memory only
/// suppresses repeated events, and has times more precise than the stored seconds. The addresses in
/// use are read from nodes and pods too. Only IPv4 is allocated.
@NullMarked
package io.leme.simulation.node;

import org.jspecify.annotations.NullMarked;
