/// IP address management: the pod ranges of nodes, and the addresses of simulated pods in them.
///
/// What is in use is read from the informers, so nothing is lost at a restart. Only IPv4 is handed
/// out.
@NullMarked
package io.leme.simulation.node.ipam;

import org.jspecify.annotations.NullMarked;
