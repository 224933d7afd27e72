/// Memtables: keep recently written rows in memory, in front of a storage engine.
///
/// A [io.leme.store.storage.memtable.MemTableBackend] writes to the *active*
/// [io.leme.store.storage.memtable.MemTable]. When that is full or idle, it becomes *immutable* and
/// is drained into the engine as one sorted batch. So the engine gets only the last state of rows
/// that are written repeatedly, and always holds the state at the end of some batch. A
/// [io.leme.store.storage.memtable.SuperVersion] combines both memtables and a snapshot of the
/// engine for readers. The terms are those of RocksDB.
///
/// Deleted rows stay in each layer for a while, as *tombstones*. The first cursor that passes many
/// of them in a row notes that, and later ones jump over them: see
/// [io.leme.store.storage.memtable.SortedRun] for memtables, and
/// [io.leme.store.storage.memtable.GapCache] for the engine. Nothing of this is stored.
///
/// Only the state machine reads the backend without a snapshot. It reads the rows that it replaces,
/// so these reads spare the engine's cache. The engine has memtables of its own, which are
/// unrelated to these.
@NullMarked
package io.leme.store.storage.memtable;

import org.jspecify.annotations.NullMarked;
