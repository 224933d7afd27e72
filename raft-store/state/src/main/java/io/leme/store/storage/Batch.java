package io.leme.store.storage;

import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import java.nio.ByteBuffer;

/// Changes that are written atomically. Later changes of a key override earlier ones. Used by one
/// thread, and written once.
public interface Batch {
    void put(Table table, Bytes key, Bytes value);

    default void put(Table table, Bytes key, ByteSource value) {
        put(table, key, value.toBytes());
    }

    /// Puts the remaining bytes of two buffers, which may be reused afterwards.
    default void put(Table table, ByteBuffer key, ByteBuffer value) {
        put(table, Bytes.from(key), Bytes.from(value));
    }

    void delete(Table table, Bytes key);

    /// Deletes the rows with `from <= key < until`.
    void deleteRange(Table table, Bytes from, Bytes until);
}
