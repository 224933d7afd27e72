/// The key space of `storage.keyed` on the client of the store, which may be any store with etcd's
/// v3 API.
///
/// Apart from `server`, the only package of the gateway that uses `io.leme.client`. Nothing is
/// retried here, because the client does it: it repeats reads, but no write that may have left this
/// process, and its watchers resume automatically.
///
/// The store's history is compacted from here, by the protocol of kube-apiserver.
///
/// Etcd before 3.4.31 and 3.5.13 may answer a progress request too early or not at all. Such a
/// store is recognized by its version and never asked; lists then come from the store itself, as in
/// kube-apiserver.
@NullMarked
package io.leme.gateway.storage.etcd;

import org.jspecify.annotations.NullMarked;
