package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Reader;
import io.leme.store.storage.RowCache;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Shares a [RowCache] of [Table#LIVE] among the readers of the engine, because each lookup there
/// takes several microseconds, even if the row is in memory.
///
/// The engine's states are numbered by *generations*, and the next one begins when a memtable is
/// drained. The cached rows are those of one generation; readers of another pass the cache by.
///
/// Threads: any. A reader never waits for the lock, because it may be an event loop: it passes the
/// cache by while another thread holds the lock. The lock is not held while the engine is read.
final class PointLookupCache {
    /// A larger row would evict many small ones, and hold the lock while it is copied.
    private static final int MAX_ROW_BYTES = 2048;

    final Lock lock = new ReentrantLock();

    private final RowCache rows;
    private long generation;

    PointLookupCache(long maxBytes) {
        rows = new RowCache(maxBytes);
    }

    /// The row of `key`, or null if there is none, which is cached as an empty row.
    ///
    /// @param engine is in the generation `ofEngine`
    @Nullable Bytes get(Bytes key, Reader engine, long ofEngine) {
        if (lock.tryLock()) {
            try {
                ByteBuffer cached = ofEngine == generation ? rows.get(key) : null;
                if (cached != null) {
                    return cached.hasRemaining() ? Bytes.from(cached) : null;
                }
            } finally {
                lock.unlock();
            }
        }
        Bytes row = engine.get(Table.LIVE, key);
        if (row == null || !row.isEmpty()) {
            add(key, row == null ? Bytes.EMPTY : row, ofEngine);
        }
        return row;
    }

    private void add(Bytes key, Bytes row, long ofRow) {
        if (key.length() + row.length() <= MAX_ROW_BYTES && lock.tryLock()) {
            try {
                if (ofRow == generation) {
                    rows.put(key, row);
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /// Begins the next generation, in which the rows of `changed` differ.
    void advance(SortedRun changed) {
        advanceAfter(() -> {
            for (int place = 0; place < changed.size() && !rows.isEmpty(); place++) {
                rows.remove(changed.key(place));
            }
        });
    }

    /// Begins the next generation, in which any row may differ.
    void advanceAll() {
        advanceAfter(rows::clear);
    }

    private void advanceAfter(Runnable removal) {
        lock.lock();
        try {
            removal.run();
            generation++;
        } finally {
            lock.unlock();
        }
    }
}
