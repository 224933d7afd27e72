/// The storage interface of the state machine: ordered tables of bytes, independent of the storage
/// engine.
///
/// - A [io.leme.store.storage.Backend] is an open set of [io.leme.store.storage.Table]s. It is
///   changed atomically with a [io.leme.store.storage.Batch].
/// - There is no write-ahead log, because the Raft log serves as one. After a crash all tables are
///   at the end of the same earlier batch, and the log replays the rest.
/// - A [io.leme.store.storage.Snapshot] is a consistent state of all tables. The backend cannot be
///   closed before its snapshots and cursors.
/// - A [io.leme.store.storage.IndexedBatch] is a batch that can be read as if it were already
///   written.
///
/// The engine is `storage.rocksdb`, behind the memtables of `storage.memtable`.
@NullMarked
package io.leme.store.storage;

import org.jspecify.annotations.NullMarked;
