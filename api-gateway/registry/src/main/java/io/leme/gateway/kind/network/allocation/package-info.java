/// Records which service has which cluster IP and node port, in the form in which kube-apiserver
/// does, so that no server of a store allocates a value twice.
///
/// Terms. An **allocation** is the key of one value: an `IPAddress` object, or a key below
/// `ranges/servicenodeports/`. The **bitmap** is kube-apiserver's record of all node ports. A store
/// is **shared** once a kube-apiserver has used it. Until then it may have gateways of an earlier
/// release, which know only allocations; they can't read what kube-apiserver writes.
///
/// Invariant: a gateway stores a service with a new value only in a transaction that finds the
/// allocation unchanged.
@NullMarked
package io.leme.gateway.kind.network.allocation;

import org.jspecify.annotations.NullMarked;
