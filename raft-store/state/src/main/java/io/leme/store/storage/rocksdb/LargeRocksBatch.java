package io.leme.store.storage.rocksdb;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Batch;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.Table;
import io.leme.store.storage.rocksdb.ColumnFamilies.Family;
import java.nio.ByteBuffer;
import java.util.function.Function;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/// A batch of megabytes in native memory, outside the reach of the garbage collector. Rows are
/// copied there one by one, through two direct buffers. The memory is freed when the batch is
/// written. Only the thread that has created the batch may add to it.
final class LargeRocksBatch implements Batch {
    private static final int INITIAL_BYTES = 1 << 10;

    /// The thread that drains memtables keeps buffers up to this size, because each new one is
    /// cleared first and freed only by a garbage collection.
    private static final int MAX_KEPT_BYTES = 2 << 20;

    private static final ThreadLocal<ByteBuffer> KEY = newKeptBuffer();
    private static final ThreadLocal<ByteBuffer> VALUE = newKeptBuffer();

    private final Function<Table, Family> families;
    private final WriteBatch rows;
    private ByteBuffer key = KEY.get();
    private ByteBuffer value = VALUE.get();

    LargeRocksBatch(Function<Table, Family> families, long bytes) {
        this.families = families;
        this.rows = new WriteBatch((int) Math.min(bytes, Integer.MAX_VALUE));
    }

    private static ThreadLocal<ByteBuffer> newKeptBuffer() {
        return ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(INITIAL_BYTES));
    }

    WriteBatch rows() {
        return rows;
    }

    @Override
    public void put(Table table, Bytes newKey, Bytes newValue) {
        put(table, newKey.toBuffer(), newValue.toBuffer());
    }

    @Override
    public void put(Table table, ByteBuffer newKey, ByteBuffer newValue) {
        key = withRoom(key, newKey.remaining(), KEY).put(newKey).flip();
        value = withRoom(value, newValue.remaining(), VALUE).put(newValue).flip();
        try {
            rows.put(families.apply(table).handle(), key, value);
        } catch (RocksDBException e) {
            throw new StorageException("cannot add to a batch", e);
        }
    }

    private static ByteBuffer withRoom(ByteBuffer buffer, int bytes, ThreadLocal<ByteBuffer> kept) {
        if (bytes <= buffer.capacity()) {
            return buffer.clear();
        }
        int doubled = (int) Math.min(2L * buffer.capacity(), MAX_KEPT_BYTES);
        ByteBuffer larger = ByteBuffer.allocateDirect(Math.max(bytes, doubled));
        if (larger.capacity() <= MAX_KEPT_BYTES) {
            kept.set(larger);
        }
        return larger;
    }

    @Override
    public void delete(Table table, Bytes deletedKey) {
        try {
            rows.delete(families.apply(table).handle(), deletedKey.unsafeArray());
        } catch (RocksDBException e) {
            throw new StorageException("cannot add to a batch", e);
        }
    }

    @Override
    public void deleteRange(Table table, Bytes from, Bytes until) {
        try {
            rows.deleteRange(
                    families.apply(table).handle(), from.unsafeArray(), until.unsafeArray());
        } catch (RocksDBException e) {
            throw new StorageException("cannot add to a batch", e);
        }
    }
}
