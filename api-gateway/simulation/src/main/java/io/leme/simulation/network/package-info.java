/// The addresses of load balancers and ingresses, which a cloud provider and an ingress controller
/// would write. An address that anyone else has written is never changed.
@NullMarked
package io.leme.simulation.network;

import org.jspecify.annotations.NullMarked;
