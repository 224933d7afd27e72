/// Simulated nodes: the part of the kubelet for each Node with the label
/// `simulation.leme.io/node=true`. All of them share a few work queues, and each writes as the user
/// `system:node:NAME`.
///
/// Invariant: what is kept in memory only avoids repeated events and rounding to whole seconds, so
/// nodes and pods go on from their stored state after a restart.
@NullMarked
package io.leme.gateway.node;

import org.jspecify.annotations.NullMarked;
