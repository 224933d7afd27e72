package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.Table;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// The memtables and the engine snapshot that together hold one state: the active memtable, over
/// the immutable one that is being drained, over the engine (RocksDB: SuperVersion). A new one is
/// installed when a memtable becomes immutable or is drained. Readers hold references, and the last
/// release closes the snapshot and releases the memtables.
///
/// Threads: any.
final class SuperVersion {
    private final MemTable active;
    private final @Nullable MemTable immutable;
    private final Snapshot engineSnapshot;
    private final long generation;
    private final PointLookupCache cache;
    private final List<GapCache.View> gaps;
    private final AtomicInteger references = new AtomicInteger(1);

    /// Starts with one reference, which belongs to the caller. Takes ownership of `engineSnapshot`.
    ///
    /// @param generation the generation of `engineSnapshot`, as `cache` counts them. It includes no
    ///   row of the immutable memtable.
    /// @param cache rows of [Table#LIVE] that were read from the engine
    /// @param gaps by the numbers of the tables
    SuperVersion(
            MemTable active,
            @Nullable MemTable immutable,
            Snapshot engineSnapshot,
            long generation,
            PointLookupCache cache,
            List<GapCache> gaps) {
        this.active = active;
        this.immutable = immutable;
        this.engineSnapshot = engineSnapshot;
        this.generation = generation;
        this.cache = cache;
        this.gaps = gaps.stream().map(GapCache::newView).toList();
        active.retain();
        if (immutable != null) {
            immutable.retain();
        }
    }

    MemTable active() {
        return active;
    }

    @Nullable MemTable immutable() {
        return immutable;
    }

    /// Takes a reference. May only be called while another one is held.
    void retain() {
        references.incrementAndGet();
    }

    void release() {
        if (references.decrementAndGet() == 0) {
            engineSnapshot.close();
            active.release();
            if (immutable != null) {
                immutable.release();
            }
        }
    }

    /// A snapshot of the rows published so far. It takes over one reference of the caller.
    Snapshot snapshot() {
        return new MemTableSnapshot(active.rowCount());
    }

    private @Nullable Bytes readEngineInMemory(Table table, Bytes key) {
        Reader engine = engineSnapshot.inMemory();
        return table == Table.LIVE ? cache.get(key, engine, generation) : engine.get(table, key);
    }

    /// Reads a row as of the time when the active memtable had `rowCount` rows.
    private @Nullable Bytes read(
            Table table,
            Bytes key,
            int rowCount,
            BiFunction<Table, Bytes, @Nullable Bytes> readEngine) {
        int row = active.find(table, key, rowCount);
        if (row != MemTable.NONE) {
            return value(active, row);
        }
        if (immutable != null) {
            int immutableRow = immutable.find(table, key, immutable.rowCount());
            if (immutableRow != MemTable.NONE) {
                return value(immutable, immutableRow);
            }
        }
        return readEngine.apply(table, key);
    }

    private static @Nullable Bytes value(MemTable rows, int row) {
        ByteBuffer value = rows.value(row);
        return value == null ? null : Bytes.from(value);
    }

    /// Iterates over the rows as of the time when the active memtable had `rowCount` rows. The
    /// cursor holds a reference until it is closed.
    Cursor cursor(Table table, RowRange range, ScanMode mode, int rowCount) {
        retain();
        Cursor rows =
                new GapCursor(engineSnapshot, gaps.get(table.number()), range, mode, this::release);
        if (immutable != null) {
            rows = MemTableCursor.over(rows, immutable, immutable.rowCount(), table, range, mode);
        }
        return MemTableCursor.over(rows, active, rowCount, table, range, mode);
    }

    private final class MemTableSnapshot implements Snapshot {
        private final int rowCount;
        private final AtomicBoolean closed = new AtomicBoolean();

        MemTableSnapshot(int rowCount) {
            this.rowCount = rowCount;
        }

        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            requireOpen();
            return read(table, key, rowCount, engineSnapshot::get);
        }

        @Override
        public @Nullable Bytes getToReplace(Table table, Bytes key) {
            requireOpen();
            return read(table, key, rowCount, engineSnapshot::getToReplace);
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            return open(table, new RowRange(from, until), ScanMode.FORWARD);
        }

        @Override
        public Cursor scan(Table table, Bytes from, @Nullable Bytes until) {
            return open(table, new RowRange(from, until), ScanMode.READ_AHEAD);
        }

        @Override
        public Cursor reverseCursor(Table table, Bytes from, @Nullable Bytes until) {
            return open(table, new RowRange(from, until), ScanMode.REVERSE);
        }

        private Cursor open(Table table, RowRange range, ScanMode mode) {
            requireOpen();
            return SuperVersion.this.cursor(table, range, mode, rowCount);
        }

        @Override
        public Reader inMemory() {
            return new InMemory();
        }

        private void requireOpen() {
            if (closed.get()) {
                throw new IllegalStateException("snapshot is closed");
            }
        }

        @Override
        public void close() {
            if (closed.compareAndSet(false, true)) {
                release();
            }
        }

        private final class InMemory implements Reader {
            @Override
            public @Nullable Bytes get(Table table, Bytes key) {
                requireOpen();
                return read(table, key, rowCount, SuperVersion.this::readEngineInMemory);
            }

            @Override
            public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
                throw new UnsupportedOperationException("a cursor may have to wait for the disk");
            }
        }
    }
}
