/// The rules of services, endpoint slices and service CIDRs, and the allocation of cluster IPs and
/// node ports.
///
/// The subpackage `allocation` keeps the records by which no two services get the same value.
@NullMarked
package io.leme.gateway.kind.network;

import org.jspecify.annotations.NullMarked;
