/// kube-proxy's part: Services listen on the loopback interface, and pass each TCP connection to
/// one of their simulated pods.
///
/// A *frontend* is an address at which the port of a Service is reached: its node port, its load
/// balancer, or a free port that an annotation has asked for. A *backend* is a port of a simulated
/// pod that an EndpointSlice names. The address of an endpoint is never dialled, because any user
/// can write a slice; the only outgoing connections are to the programs that [PodServers] names.
///
/// One worker opens and closes all listeners. Each listener and each connection has a virtual
/// thread.
@NullMarked
package io.leme.simulation.network.proxy;

import org.jspecify.annotations.NullMarked;
