package io.leme.store.storage.rocksdb;

import io.leme.common.file.DurableFiles;
import io.leme.store.base.Bytes;
import io.leme.store.base.Ticker;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.CloseGuard;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.NotInMemoryException;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.Table;
import io.leme.store.storage.UnknownFormatException;
import io.leme.store.storage.VerificationProgress;
import io.leme.store.storage.rocksdb.ColumnFamilies.Family;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.FlushOptions;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/// An open RocksDB database.
///
/// Threads: any. Every call into native code happens inside the backend's [CloseGuard]. Snapshots
/// and cursors stay inside until they are closed, so [#close] never frees memory that is in use.
/// Batches of one thread are written in order; RocksDB orders those of several threads.
public final class RocksBackend implements Backend {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final String MEMTABLE_SIZE = "rocksdb.cur-size-all-mem-tables";

    private final Ticker ticker;
    private final RocksOptions options;
    private final RocksDB database;
    private final ColumnFamilies families;
    private final ReadOptions latest = new ReadOptions();
    private final ReadOptions latestOnce = new ReadOptions().setFillCache(false);
    private final CacheAdmission admission = new CacheAdmission();
    private final ReadOptions persistedOnly =
            new ReadOptions().setReadTier(ReadTier.PERSISTED_TIER);
    private final CompactionGuard guard;
    private final ManualCompaction compaction;
    private final RocksLatencyMetrics latencies;
    private final CloseGuard closeGuard;
    private final RocksFailures failures = new RocksFailures();
    private final LiveFiles files;

    private RocksBackend(
            RocksOptions options,
            RocksDB database,
            ColumnFamilies families,
            Path directory,
            RocksLatencyMetrics latencies,
            Ticker ticker) {
        this.ticker = ticker;
        this.closeGuard = new CloseGuard("RocksDB", ticker);
        this.options = options;
        this.database = database;
        this.families = families;
        this.latencies = latencies;
        this.guard = new CompactionGuard(database, families, options, failures, directory, ticker);
        this.compaction = new ManualCompaction(database, families, directory, guard);
        this.files = new LiveFiles(database, directory, closeGuard, failures);
        files.markManifest();
    }

    /// Opens the database in `directory`, and creates both if they do not exist.
    public static RocksBackend open(Path directory) {
        return open(directory, RocksLatencyMetrics.NONE, Ticker.SYSTEM);
    }

    /// Opens the database in the same way, and reports latencies to `latencies`.
    public static RocksBackend open(Path directory, RocksLatencyMetrics latencies, Ticker ticker) {
        return open(directory, latencies, ticker, RocksSettings.DEFAULT);
    }

    /// Also checks that each table file exists and has its size, because RocksDB skips most of them
    /// when `max_open_files` is set.
    static RocksBackend open(
            Path directory, RocksLatencyMetrics latencies, Ticker ticker, RocksSettings settings) {
        RocksBackend backend = openUnchecked(directory, latencies, ticker, settings);
        try {
            backend.files.verifySizes();
        } catch (StorageException failure) {
            try (backend) {
                throw failure;
            }
        }
        return backend;
    }

    private static RocksBackend openUnchecked(
            Path directory, RocksLatencyMetrics latencies, Ticker ticker, RocksSettings settings) {
        // JNI has an encoding of its own for these, so RocksDB would look for another directory.
        if (directory.toString().codePoints().anyMatch(Character::isSupplementaryCodePoint)) {
            throw new StorageException(
                    "cannot open the database in " + directory,
                    new IOException(
                            "RocksDB takes no character above U+FFFF, such as an emoji;"
                                    + " name the directory by a symbolic link"));
        }
        DurableFiles.createDirectories(directory);
        Manifest.verifyBeforeOpen(directory);
        boolean compactsAtOpen = CompactionGuard.hasRoomForAnyCompaction(directory);
        var options = new RocksOptions(settings, compactsAtOpen);
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try {
            List<Table> tables = ColumnFamilies.tablesIn(directory);
            RocksDB database =
                    RocksDB.open(
                            options.database(),
                            directory.toString(),
                            ColumnFamilies.descriptors(tables, options),
                            handles);
            var families = new ColumnFamilies(database, options, tables, handles);
            return new RocksBackend(options, database, families, directory, latencies, ticker);
        } catch (UnknownFormatException later) {
            options.close();
            throw later;
        } catch (RocksDBException e) {
            options.close();
            throw RocksFailures.translate("cannot open the database in " + directory, e);
        }
    }

    /// Verifies one file of a copy without the others, if it is a table file.
    ///
    /// @throws CorruptionException when it is damaged
    public static void verifyFile(Path file) {
        if (TableFile.isNamed(file.toString())) {
            TableFile.verifyBlocks(file);
        }
    }

    @Override
    public Batch newBatch() {
        return new RocksBatch(this::familyToWrite);
    }

    @Override
    public Batch newLargeBatch(long bytes) {
        return new LargeRocksBatch(this::familyToWrite, bytes);
    }

    private Family familyToWrite(Table table) {
        Family family = families.find(table);
        return family != null ? family : createFamily(table);
    }

    private Family createFamily(Table table) {
        closeGuard.enter();
        try {
            Family family = families.create(table);
            guard.renewOptions();
            return family;
        } catch (RocksDBException e) {
            throw failures.report("cannot create the table " + table.label(), e);
        } finally {
            closeGuard.leave();
        }
    }

    @Override
    public void write(Batch batch) {
        long startNanos = ticker.nanos();
        write(batch, options.write());
        latencies.write().accept(ticker.nanos() - startNanos);
    }

    @Override
    public void writeInBackground(Batch batch) {
        write(batch, options.backgroundWrite());
    }

    private void write(Batch batch, WriteOptions writeOptions) {
        closeGuard.enter();
        try (var nativeBatch = nativeBatch(batch)) {
            database.write(writeOptions, nativeBatch);
        } catch (RocksDBException e) {
            throw failures.report("cannot write", e);
        } finally {
            closeGuard.leave();
        }
    }

    private static WriteBatch nativeBatch(Batch batch) {
        return batch instanceof LargeRocksBatch large
                ? large.rows()
                : new WriteBatch(((RocksBatch) batch).encoded());
    }

    @Override
    public @Nullable Bytes get(Table table, Bytes key) {
        return getGuarded(table, key, latest);
    }

    @Override
    public @Nullable Bytes durable(Table table, Bytes key) {
        return getGuarded(table, key, persistedOnly);
    }

    private @Nullable Bytes getGuarded(Table table, Bytes key, ReadOptions readOptions) {
        closeGuard.enter();
        try {
            return get(table, key, readOptions);
        } finally {
            closeGuard.leave();
        }
    }

    /// For callers that have entered the [CloseGuard] already, like every open snapshot.
    @Nullable Bytes get(Table table, Bytes key, ReadOptions readOptions) {
        try {
            byte[] value = database.get(families.toRead(table), readOptions, key.unsafeArray());
            return value == null ? null : Bytes.wrap(value);
        } catch (RocksDBException e) {
            if (isIncomplete(e)) {
                throw new NotInMemoryException();
            }
            throw failures.report("cannot read", e);
        }
    }

    /// RocksDB's status for an aborted compaction, and for a read that would have to access the
    /// disk or pass its skip limit.
    static boolean isIncomplete(RocksDBException e) {
        return e.getStatus() != null && e.getStatus().getCode() == Status.Code.Incomplete;
    }

    /// Does not fill the cache, because only sweeps and offline tools scan without a snapshot, and
    /// they read each row once.
    @Override
    public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        var bounds = new RocksCursor.Bounds(from, until, false, RocksCursor.NO_SKIP_LIMIT);
        closeGuard.enter();
        return cursor(table, bounds, latestOnce);
    }

    /// For a snapshot, which may open cursors while [#close] waits for it.
    Cursor snapshotCursor(Table table, RocksCursor.Bounds bounds, ReadOptions readOptions) {
        closeGuard.enterAgain();
        return cursor(table, bounds, readOptions);
    }

    private Cursor cursor(Table table, RocksCursor.Bounds bounds, ReadOptions readOptions) {
        return new RocksCursor(
                bounds,
                readOptions,
                own -> database.newIterator(families.toRead(table), own),
                closeGuard,
                failures);
    }

    @Override
    public Snapshot snapshot() {
        closeGuard.enter();
        return new RocksSnapshot(this, database.getSnapshot(), admission);
    }

    void release(org.rocksdb.Snapshot snapshot) {
        database.releaseSnapshot(snapshot);
        closeGuard.leave();
    }

    @Override
    public Backend drainToEngine() {
        return this;
    }

    @Override
    public void flush() {
        closeGuard.enter();
        try (var wait = new FlushOptions().setWaitForFlush(true)) {
            families.flush(wait);
            files.markManifest();
        } catch (RocksDBException e) {
            throw failures.report("cannot flush", e);
        } finally {
            closeGuard.leave();
        }
    }

    @Override
    public void checkpoint(Path directory) {
        closeGuard.enter();
        long startNanos = ticker.nanos();
        try {
            // A copy of a damaged manifest may open as an older state.
            files.verifyManifestAndSizes();
            try {
                families.checkpoint(directory);
            } catch (RocksDBException first) {
                // It also fails for a cut or missing OPTIONS file, which nothing else reads.
                guard.renewOptions();
                families.checkpoint(directory);
            }
            latencies.checkpoint().accept(ticker.nanos() - startNanos);
        } catch (RocksDBException e) {
            throw failures.report("cannot write a checkpoint to " + directory, e);
        } finally {
            closeGuard.leave();
        }
    }

    @Override
    public <E extends Exception> void verify(VerificationProgress<E> progress) throws E {
        files.verify(progress);
    }

    @Override
    public void verifyCopy(VerificationProgress<RuntimeException> progress) {
        closeGuard.enter();
        database.abortAllCompactions();
        try {
            files.verify(progress);
        } finally {
            database.resumeAllCompactions();
            closeGuard.leave();
        }
    }

    @Override
    public void onCorruption(Function<CorruptionException, StorageException> handler) {
        failures.onCorruption(handler);
    }

    @Override
    public long sizeBytes() {
        return sumOf("rocksdb.total-sst-files-size", MEMTABLE_SIZE);
    }

    @Override
    public long liveBytes() {
        return Math.min(sumOf("rocksdb.estimate-live-data-size", MEMTABLE_SIZE), sizeBytes());
    }

    @Override
    public long unflushedBytes() {
        return sumOf(MEMTABLE_SIZE);
    }

    private long sumOf(String... properties) {
        closeGuard.enter();
        try {
            long sum = 0;
            for (String property : properties) {
                sum += database.getAggregatedLongProperty(property);
            }
            return sum;
        } catch (RocksDBException e) {
            throw failures.report("cannot measure", e);
        } finally {
            closeGuard.leave();
        }
    }

    /// Fails if the backend is closed meanwhile.
    @Override
    public void compact() {
        long startNanos = ticker.nanos();
        closeGuard.enter();
        try {
            compaction.run();
            latencies.compact().accept(ticker.nanos() - startNanos);
        } catch (RocksDBException e) {
            throw failures.report("cannot compact", e);
        } finally {
            closeGuard.leave();
        }
    }

    @Override
    public void reclaim(Table table, long deletedBytes) {
        closeGuard.enter();
        try {
            compaction.reclaim(table, deletedBytes);
        } catch (RocksDBException e) {
            throw failures.report("cannot compact", e);
        } finally {
            closeGuard.leave();
        }
    }

    @Override
    public void close() {
        if (compaction.isClosed()) {
            return;
        }
        compaction.cancel();
        if (!closeGuard.close(CLOSE_TIMEOUT)) {
            return;
        }
        try {
            flushBeforeClose();
        } finally {
            guard.close();
            families.close();
            compaction.close();
            latest.close();
            latestOnce.close();
            persistedOnly.close();
            closeDatabase();
            options.close();
        }
    }

    /// Flushes explicitly, because RocksDB hides errors of its own flush on close. Does not wait
    /// for compactions to catch up, as there are no more writes.
    private void flushBeforeClose() {
        try (var wait = new FlushOptions().setWaitForFlush(true).setAllowWriteStall(true)) {
            families.flush(wait);
            files.markManifest();
        } catch (RocksDBException e) {
            throw failures.report("cannot flush before closing", e);
        }
    }

    private void closeDatabase() {
        try {
            database.closeE();
        } catch (RocksDBException e) {
            throw failures.report("cannot close the database", e);
        }
    }
}
