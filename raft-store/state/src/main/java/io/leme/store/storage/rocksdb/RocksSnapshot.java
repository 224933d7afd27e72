package io.leme.store.storage.rocksdb;

import static io.leme.store.storage.rocksdb.RocksCursor.NO_SKIP_LIMIT;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.Table;
import io.leme.store.storage.rocksdb.RocksCursor.Bounds;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;

/// A snapshot of a [RocksBackend]. Most snapshots are never read, so the read options are created
/// for the first read.
///
/// Threads: reads may run concurrently, but [#close] must not run concurrently with a read. The
/// reference count of views ensures that.
final class RocksSnapshot implements Snapshot {
    private static final int READ_AHEAD_BYTES = 128 << 10;

    /// So many steps cost about as much as a few seeks.
    private static final int SKIP_LIMIT = 64;

    private final RocksBackend backend;
    private final org.rocksdb.Snapshot snapshot;
    private final CacheAdmission admission;
    private final AtomicReferenceArray<@Nullable ReadOptions> options =
            new AtomicReferenceArray<>(Access.values().length);
    private volatile boolean closed;

    /// How a read uses the block cache.
    private enum Access {
        WITH_FILL(0),
        WITHOUT_FILL(1),
        IN_MEMORY(2),
        SCAN(3);

        private final int number;

        Access(int number) {
            this.number = number;
        }
    }

    RocksSnapshot(RocksBackend backend, org.rocksdb.Snapshot snapshot, CacheAdmission admission) {
        this.admission = admission;
        this.backend = backend;
        this.snapshot = snapshot;
    }

    @Override
    public @Nullable Bytes get(Table table, Bytes key) {
        return backend.get(table, key, options(Access.WITH_FILL));
    }

    @Override
    public @Nullable Bytes getToReplace(Table table, Bytes key) {
        Access access = admission.admits(table) ? Access.WITH_FILL : Access.WITHOUT_FILL;
        Bytes row = backend.get(table, key, options(access));
        admission.read(table, row);
        return row;
    }

    @Override
    public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        return open(table, new Bounds(from, until, false, NO_SKIP_LIMIT), Access.WITH_FILL);
    }

    @Override
    public Cursor scan(Table table, Bytes from, @Nullable Bytes until) {
        return open(table, new Bounds(from, until, false, NO_SKIP_LIMIT), Access.SCAN);
    }

    @Override
    public Cursor reverseCursor(Table table, Bytes from, @Nullable Bytes until) {
        return open(table, new Bounds(from, until, true, NO_SKIP_LIMIT), Access.WITH_FILL);
    }

    private Cursor open(Table table, Bounds bounds, Access access) {
        return backend.snapshotCursor(table, bounds, options(access));
    }

    @Override
    public Reader withSkipLimit() {
        return new SkipLimited();
    }

    @Override
    public Reader inMemory() {
        return new InMemory();
    }

    private ReadOptions options(Access access) {
        if (closed) {
            throw new IllegalStateException("snapshot is closed");
        }
        ReadOptions current = options.get(access.number);
        return current != null ? current : createOptions(access);
    }

    private synchronized ReadOptions createOptions(Access access) {
        ReadOptions current = options.get(access.number);
        if (current == null) {
            current =
                    new ReadOptions()
                            .setSnapshot(snapshot)
                            .setFillCache(access != Access.WITHOUT_FILL && access != Access.SCAN)
                            .setReadaheadSize(access == Access.SCAN ? READ_AHEAD_BYTES : 0)
                            .setReadTier(
                                    access == Access.IN_MEMORY
                                            ? ReadTier.BLOCK_CACHE_TIER
                                            : ReadTier.READ_ALL_TIER);
            options.set(access.number, current);
        }
        return current;
    }

    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        for (int i = 0; i < options.length(); i++) {
            ReadOptions current = options.get(i);
            if (current != null) {
                current.close();
            }
        }
        backend.release(snapshot);
    }

    private final class SkipLimited implements Reader {
        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            return RocksSnapshot.this.get(table, key);
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            return open(table, new Bounds(from, until, false, SKIP_LIMIT), Access.WITH_FILL);
        }

        @Override
        public Cursor scan(Table table, Bytes from, @Nullable Bytes until) {
            return open(table, new Bounds(from, until, false, SKIP_LIMIT), Access.SCAN);
        }

        @Override
        public Cursor reverseCursor(Table table, Bytes from, @Nullable Bytes until) {
            return open(table, new Bounds(from, until, true, SKIP_LIMIT), Access.WITH_FILL);
        }
    }

    /// Reads from memtables and the block cache only.
    private final class InMemory implements Reader {
        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            return backend.get(table, key, options(Access.IN_MEMORY));
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            throw new UnsupportedOperationException("a cursor may have to wait for the disk");
        }
    }
}
