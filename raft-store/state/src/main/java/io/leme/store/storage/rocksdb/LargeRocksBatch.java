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
/// written.
final class LargeRocksBatch implements Batch {
    private static final int INITIAL_KEY_BYTES = 1 << 10;
    private static final int INITIAL_VALUE_BYTES = 1 << 16;

    private final Function<Table, Family> families;
    private final WriteBatch rows;
    private ByteBuffer key = ByteBuffer.allocateDirect(INITIAL_KEY_BYTES);
    private ByteBuffer value = ByteBuffer.allocateDirect(INITIAL_VALUE_BYTES);

    LargeRocksBatch(Function<Table, Family> families, long bytes) {
        this.families = families;
        this.rows = new WriteBatch((int) Math.min(bytes, Integer.MAX_VALUE));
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
        key = copyTo(key, newKey);
        value = copyTo(value, newValue);
        try {
            rows.put(families.apply(table).handle(), key, value);
        } catch (RocksDBException e) {
            throw new StorageException("cannot add to a batch", e);
        }
    }

    private static ByteBuffer copyTo(ByteBuffer buffer, ByteBuffer source) {
        int length = source.remaining();
        ByteBuffer target =
                length <= buffer.capacity()
                        ? buffer
                        : ByteBuffer.allocateDirect(Math.max(length, 2 * buffer.capacity()));
        return target.clear().put(source).flip();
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
