package io.leme.store.storage;

import io.leme.store.base.Bytes;
import io.leme.store.base.Ticker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A backend in sorted maps. It follows the same contract as the real engine, and also loses on a
/// crash what was not flushed. The next write copies the map of a snapshot, so it is meant for some
/// thousand rows.
public final class HeapBackend implements Backend {
    private final Path directory;
    private final CloseGuard closeGuard = new CloseGuard("heap backend", Ticker.SYSTEM);
    private HeapTables tables;
    private boolean shared;
    private HeapTables durable;

    private HeapBackend(Path directory, HeapTables tables) {
        this.directory = directory;
        this.tables = tables;
        this.durable = tables.copy();
    }

    /// Opens the state that was last flushed or checkpointed to `directory`, or an empty one.
    public static HeapBackend open(Path directory) {
        return new HeapBackend(directory, HeapTables.load(directory));
    }

    @Override
    public Batch newBatch() {
        return new HeapBatch();
    }

    @Override
    public void write(Batch batch) {
        closeGuard.enter();
        try {
            synchronized (this) {
                if (shared) {
                    tables = tables.copy();
                    shared = false;
                }
                ((HeapBatch) batch).applyTo(tables);
            }
        } finally {
            closeGuard.leave();
        }
    }

    @Override
    public void writeInBackground(Batch batch) {
        write(batch);
    }

    @Override
    public @Nullable Bytes get(Table table, Bytes key) {
        try (Snapshot now = snapshot()) {
            return now.get(table, key);
        }
    }

    @Override
    public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        try (Snapshot now = snapshot()) {
            return now.cursor(table, from, until);
        }
    }

    @Override
    public synchronized Snapshot snapshot() {
        closeGuard.enter();
        shared = true;
        return new HeapSnapshot(tables, closeGuard);
    }

    @Override
    public Backend drainToEngine() {
        return this;
    }

    @Override
    public synchronized void flush() {
        closeGuard.enter();
        try {
            durable = tables.copy();
            durable.save(directory);
        } finally {
            closeGuard.leave();
        }
    }

    @Override
    public synchronized @Nullable Bytes durable(Table table, Bytes key) {
        return durable.of(table).get(key);
    }

    @Override
    public synchronized void checkpoint(Path target) {
        if (Files.exists(target)) {
            throw new StorageException(target + " exists");
        }
        tables.save(target);
    }

    /// Does nothing: its file has no checksums.
    @Override
    public <E extends Exception> void verify(VerificationProgress<E> progress) throws E {}

    @Override
    public void onCorruption(Function<CorruptionException, StorageException> handler) {}

    @Override
    public synchronized long sizeBytes() {
        return tables.bytes();
    }

    @Override
    public long liveBytes() {
        return sizeBytes();
    }

    /// Does nothing: maps hold no deleted rows.
    @Override
    public long unflushedBytes() {
        return 0;
    }

    @Override
    public void compact() {}

    @Override
    public void close() {
        if (closeGuard.close(Duration.ofSeconds(10))) {
            synchronized (this) {
                tables.save(directory);
            }
        }
    }
}
