package io.leme.store.storage;

import io.leme.store.base.Bytes;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// A snapshot of a [HeapBackend]: maps that no longer change.
final class HeapSnapshot implements Snapshot {
    private final HeapTables tables;
    private final CloseGuard closeGuard;
    private final AtomicBoolean closed = new AtomicBoolean();

    /// The caller has entered `closeGuard` on behalf of this snapshot.
    HeapSnapshot(HeapTables tables, CloseGuard closeGuard) {
        this.tables = tables;
        this.closeGuard = closeGuard;
    }

    @Override
    public @Nullable Bytes get(Table table, Bytes key) {
        requireOpen();
        return tables.of(table).get(key);
    }

    @Override
    public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        requireOpen();
        closeGuard.enter();
        return new HeapCursor(rows(table, from, until).entrySet().iterator(), closeGuard);
    }

    @Override
    public Cursor reverseCursor(Table table, Bytes from, @Nullable Bytes until) {
        requireOpen();
        closeGuard.enter();
        return new HeapCursor(
                rows(table, from, until).descendingMap().entrySet().iterator(), closeGuard);
    }

    private NavigableMap<Bytes, Bytes> rows(Table table, Bytes from, @Nullable Bytes until) {
        if (until == null) {
            return tables.of(table).tailMap(from, true);
        }
        if (from.compareTo(until) >= 0) {
            return Collections.emptyNavigableMap();
        }
        return tables.of(table).subMap(from, true, until, false);
    }

    private void requireOpen() {
        if (closed.get()) {
            throw new IllegalStateException("snapshot is closed");
        }
    }

    @Override
    public Reader inMemory() {
        return this;
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            closeGuard.leave();
        }
    }

    private static final class HeapCursor implements Cursor {
        private final Iterator<Map.Entry<Bytes, Bytes>> rows;
        private final CloseGuard closeGuard;
        private Map.@Nullable Entry<Bytes, Bytes> row;
        private boolean closed;

        HeapCursor(Iterator<Map.Entry<Bytes, Bytes>> rows, CloseGuard closeGuard) {
            this.rows = rows;
            this.closeGuard = closeGuard;
        }

        @Override
        public boolean next() {
            if (closed) {
                throw new IllegalStateException("cursor is closed");
            }
            row = rows.hasNext() ? rows.next() : null;
            return row != null;
        }

        @Override
        public Bytes key() {
            return Objects.requireNonNull(row, "the cursor stands on no row").getKey();
        }

        @Override
        public ByteBuffer value() {
            return Objects.requireNonNull(row, "the cursor stands on no row").getValue().toBuffer();
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                closeGuard.leave();
            }
        }
    }
}
