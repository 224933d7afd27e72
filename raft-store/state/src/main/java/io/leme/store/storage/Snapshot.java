package io.leme.store.storage;

import io.leme.store.base.Bytes;
import org.jspecify.annotations.Nullable;

/// A consistent snapshot of all tables. Thread-safe. The backend cannot be closed before its
/// snapshots.
public interface Snapshot extends Reader, AutoCloseable {
    /// The same rows for callers that must not wait for the disk: [Reader#get] throws
    /// [NotInMemoryException] if the row may have to be read from there. Does not support cursors.
    Reader inMemory();

    /// The same rows, with cursors that throw [SkipLimitException] instead of passing many deleted
    /// rows in one move. An engine that keeps no tombstones needs no limit.
    default Reader withSkipLimit() {
        return this;
    }

    /// Reads a row that is about to be overwritten, so that caching it would be of no use.
    default @Nullable Bytes getToReplace(Table table, Bytes key) {
        return get(table, key);
    }

    @Override
    void close();
}
