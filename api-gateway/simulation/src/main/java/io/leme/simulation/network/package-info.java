/// The addresses of load balancers and ingresses, which a cloud provider and an ingress controller
/// would write. An address that anyone else has written is never changed.
///
/// [ServiceProxy] replaces kube-proxy: Services listen on the loopback interface, and pass each TCP
/// connection to a simulated pod. A *frontend* is a listening address: a node port, a load
/// balancer, or a free port that an annotation has requested. A *backend* is a port of a simulated
/// pod that an EndpointSlice names. The address of an endpoint is never dialled, because any user
/// can write a slice; the only outgoing connections are to the programs that [PodServers] names.
///
/// Threads: one worker opens and closes all listeners. Each listener and each connection has a
/// virtual thread.
@NullMarked
package io.leme.simulation.network;

import org.jspecify.annotations.NullMarked;
