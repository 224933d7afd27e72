/// The objects that describe the API servers of a cluster: the service `kubernetes` with its range
/// of addresses and its endpoints, and the identity leases.
///
/// Gateways and kube-apiservers of one store all maintain these objects, and compute the same
/// content. Each class has a method for one round, which writes only what differs and may fail.
@NullMarked
package io.leme.gateway.controller.apiserver;

import org.jspecify.annotations.NullMarked;
