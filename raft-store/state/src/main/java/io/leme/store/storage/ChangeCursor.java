package io.leme.store.storage;

import io.leme.store.base.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Iterates in key order over changed rows, which hide the rows with the same keys in a layer
/// below. Used by one thread.
public interface ChangeCursor extends AutoCloseable {
    /// Moves to the next change; false when there is none.
    boolean next();

    /// As [Cursor#seek].
    default boolean seek(Bytes target) {
        while (next()) {
            if (key().compareTo(target) >= 0) {
                return true;
            }
        }
        return false;
    }

    Bytes key();

    /// Null for a deletion.
    @Nullable ByteBuffer value();

    @Override
    void close();
}
