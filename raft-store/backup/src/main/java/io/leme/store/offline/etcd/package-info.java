/// Converts the database of etcd to rows of this store, and back: keys with all their revisions,
/// versions and leases, the compact revision, users, roles and alarms. Members and the position in
/// the Raft log are not converted.
///
/// This package reads and writes bbolt files and the protobuf messages in them. Tests compare
/// etcd's own checksum over all keys (HashKV) before and after the conversion.
@NullMarked
package io.leme.store.offline.etcd;

import org.jspecify.annotations.NullMarked;
