package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Reader;
import io.leme.store.storage.RowCache;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Shares a [RowCache] of [Table#LIVE] among the readers of the engine, because each lookup there
/// takes several microseconds, even if the row is in memory.
///
/// The engine's states are numbered by *generations*, and the next one begins when a memtable is
/// drained. The cached rows are those of one generation; readers of another pass the cache by.
///
/// Threads: any. The lock is not held while the engine is read.
final class PointLookupCache {
    /// A larger row would evict many small ones, and hold the lock while it is copied.
    private static final int MAX_ROW_BYTES = 2048;

    private final RowCache rows;
    private long generation;

    /// While changed rows are being removed, none is added.
    private boolean advancing;

    PointLookupCache(long maxBytes) {
        rows = new RowCache(maxBytes);
    }

    /// The row of `key`, or null if there is none, which is cached as an empty row.
    ///
    /// @param engine is in the generation `ofEngine`
    @Nullable Bytes get(Bytes key, Reader engine, long ofEngine) {
        synchronized (this) {
            ByteBuffer cached = ofEngine == generation ? rows.get(key) : null;
            if (cached != null) {
                return cached.hasRemaining() ? Bytes.from(cached) : null;
            }
        }
        Bytes row = engine.get(Table.LIVE, key);
        if (row == null || !row.isEmpty()) {
            add(key, row == null ? Bytes.EMPTY : row, ofEngine);
        }
        return row;
    }

    private synchronized void add(Bytes key, Bytes row, long ofRow) {
        if (ofRow == generation && !advancing && key.length() + row.length() <= MAX_ROW_BYTES) {
            rows.put(key, row);
        }
    }

    /// Begins the next generation, in which the rows of `changed` differ. Takes the lock for each
    /// row, so that no reader waits for all.
    void advance(SortedRun changed) {
        synchronized (this) {
            advancing = !rows.isEmpty();
            if (!advancing) {
                generation++;
                return;
            }
        }
        for (int place = 0; place < changed.size(); place++) {
            Bytes key = changed.key(place);
            synchronized (this) {
                rows.remove(key);
            }
        }
        synchronized (this) {
            generation++;
            advancing = false;
        }
    }

    /// Begins the next generation, in which any row may differ.
    synchronized void advanceAll() {
        rows.clear();
        generation++;
    }
}
