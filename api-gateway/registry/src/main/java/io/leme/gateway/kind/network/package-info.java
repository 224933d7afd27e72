/// The rules of services, ingresses and network policies, and the allocation of cluster IPs and
/// node ports.
///
/// The subpackage `allocation` keeps the records by which no two services get the same value.
///
/// Called by `registry.kind`.
@NullMarked
package io.leme.gateway.kind.network;

import org.jspecify.annotations.NullMarked;
