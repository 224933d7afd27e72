package io.leme.store.storage;

import io.leme.store.base.Bytes;
import org.jspecify.annotations.Nullable;

/// Reads rows of tables.
public interface Reader {
    /// The value of `key`, or null if the table has no such row.
    @Nullable Bytes get(Table table, Bytes key);

    /// The rows with `from <= key < until`, in key order; no upper bound when `until` is null. The
    /// caller closes it.
    Cursor cursor(Table table, Bytes from, @Nullable Bytes until);

    /// The same rows, for a caller that reads many of them once, and does not seek. A snapshot then
    /// reads ahead, and leaves its cache to the rows that others need.
    default Cursor scan(Table table, Bytes from, @Nullable Bytes until) {
        return cursor(table, from, until);
    }

    /// The same rows from the last to the first. Only snapshots support this.
    default Cursor reverseCursor(Table table, Bytes from, Bytes until) {
        throw new UnsupportedOperationException("only a snapshot is read in reverse");
    }
}
