package io.leme.store.storage;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Iterates in key order over changed rows, which hide the rows with the same keys in a layer
/// below. Used by one thread.
public interface ChangeCursor extends RowKeyCursor {
    /// Is called on a deletion that follows another, with no row of the layer below between them.
    /// Returns true if it has moved on to a later deletion, up to which there is no row either.
    default boolean skipDeletions() {
        return false;
    }

    boolean isDeletion();

    /// Null for a deletion.
    @Nullable ByteBuffer value();
}
