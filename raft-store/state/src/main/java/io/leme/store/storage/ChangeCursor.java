package io.leme.store.storage;

import io.leme.store.base.Bytes;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Iterates in key order over changed rows, which hide the rows with the same keys in a layer
/// below. Used by one thread.
public interface ChangeCursor {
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

    /// As [Cursor#seekBelow].
    default boolean seekBelow(Bytes target) {
        while (next()) {
            if (key().compareTo(target) < 0) {
                return true;
            }
        }
        return false;
    }

    /// Is called on a deletion that follows another, with no row of the layer below between them.
    /// Returns true if it has moved on to a later deletion, up to which there is no row either.
    default boolean skipDeletions() {
        return false;
    }

    Bytes key();

    boolean isDeletion();

    /// Null for a deletion.
    @Nullable ByteBuffer value();
}
