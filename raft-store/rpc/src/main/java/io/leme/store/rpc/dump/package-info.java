/// Prints entries of the log as the requests that they came from (etcd: `etcd-dump-logs`).
///
/// The requests have the names that they have in etcd's own log (`InternalRaftRequest`). Hashes of
/// passwords and the secret parts of tokens are never printed.
@NullMarked
package io.leme.store.rpc.dump;

import org.jspecify.annotations.NullMarked;
