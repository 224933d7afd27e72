package io.leme.store.storage;

import java.nio.ByteBuffer;

/// Iterates over rows in key order, starting before the first one. Used by one thread.
public interface Cursor extends RowKeyCursor, AutoCloseable {
    /// The value of the current row, valid until the cursor moves. Values are fetched only by this
    /// method, so that scans over keys are cheap.
    ByteBuffer value();

    @Override
    void close();
}
