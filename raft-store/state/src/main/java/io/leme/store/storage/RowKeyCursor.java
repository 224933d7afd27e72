package io.leme.store.storage;

import io.leme.store.base.Bytes;

/// Iterates over the keys of rows in order, starting before the first one. Used by one thread.
public interface RowKeyCursor {
    /// Moves to the next row; false when there is none.
    boolean next();

    /// Moves on to the first row whose key is not below `target`; false when there is none. The
    /// cursor must be new or stand on a row below `target`, and must not be a reverse one.
    default boolean seek(Bytes target) {
        while (next()) {
            if (key().compareTo(target) >= 0) {
                return true;
            }
        }
        return false;
    }

    /// Moves a reverse cursor on to the last row whose key is below `target`; false when there is
    /// none. The cursor must stand on a row that is not below `target`.
    default boolean seekBelow(Bytes target) {
        while (next()) {
            if (key().compareTo(target) < 0) {
                return true;
            }
        }
        return false;
    }

    Bytes key();
}
