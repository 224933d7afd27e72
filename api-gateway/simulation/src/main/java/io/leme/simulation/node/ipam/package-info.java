/// IP address management: the pod ranges of nodes, and the addresses of simulated pods in them.
///
/// Used addresses are read from nodes and pods, so a restart loses nothing. Only IPv4 is allocated.
@NullMarked
package io.leme.simulation.node.ipam;

import org.jspecify.annotations.NullMarked;
