/// Hashes over the key space, with which members are compared.
///
/// [io.leme.store.mvcc.hash.HashKvCalculator] computes etcd's HashKV, which equals that of an etcd
/// with the same history. [io.leme.store.mvcc.hash.StateHash] covers the whole state, including
/// leases. Both are independent of how much of the compacted history a member has already removed
/// from disk.
///
/// [io.leme.store.mvcc.hash.KeyBucketScan] reads the key space as etcd stores it, for HashKV and
/// for snapshots that etcd can restore.
@NullMarked
package io.leme.store.mvcc.hash;

import org.jspecify.annotations.NullMarked;
