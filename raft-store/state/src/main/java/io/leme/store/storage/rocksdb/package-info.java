/// The storage engine: implements [io.leme.store.storage.Backend] with RocksDB. This is the only
/// package that uses RocksDB.
///
/// There is one column family for each table; that of a later format is created with its first row.
/// The write-ahead log is disabled, because the Raft log serves as one. Column families are flushed
/// atomically, so that after a crash all of them are at the end of the same batch. No RocksDB
/// feature that calls back into Java is used.
///
/// Native memory is bounded: blocks, indexes, filters and memtables share one cache. Native objects
/// are freed by closing them, never by the garbage collector. Using one after its database is
/// closed would crash the process, so each use is registered with the
/// [io.leme.store.storage.CloseGuard] of its backend.
@NullMarked
package io.leme.store.storage.rocksdb;

import org.jspecify.annotations.NullMarked;
