package io.leme.store.storage.memtable;

import io.leme.store.base.Bytes;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.Table;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// A snapshot of a [MemTableBackend].
final class MemTableSnapshot implements Snapshot {
    private final SuperVersion superVersion;
    private final int rowCount;
    private final AtomicBoolean closed = new AtomicBoolean();

    /// Takes over the caller's reference to `superVersion`. The snapshot includes the first
    /// `rowCount` rows of its active memtable.
    MemTableSnapshot(SuperVersion superVersion, int rowCount) {
        this.superVersion = superVersion;
        this.rowCount = rowCount;
    }

    @Override
    public @Nullable Bytes get(Table table, Bytes key) {
        requireOpen();
        return superVersion.get(table, key, rowCount);
    }

    @Override
    public @Nullable Bytes getToReplace(Table table, Bytes key) {
        requireOpen();
        return superVersion.getToReplace(table, key, rowCount);
    }

    @Override
    public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        requireOpen();
        return superVersion.cursor(table, from, until, rowCount);
    }

    @Override
    public Cursor scan(Table table, Bytes from, @Nullable Bytes until) {
        requireOpen();
        return superVersion.scan(table, from, until, rowCount);
    }

    @Override
    public Cursor reverseCursor(Table table, Bytes from, Bytes until) {
        requireOpen();
        return superVersion.reverseCursor(table, from, until, rowCount);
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
            superVersion.release();
        }
    }

    private final class InMemory implements Reader {
        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            requireOpen();
            return superVersion.getInMemory(table, key, rowCount);
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            throw new UnsupportedOperationException("a cursor may have to wait for the disk");
        }
    }
}
