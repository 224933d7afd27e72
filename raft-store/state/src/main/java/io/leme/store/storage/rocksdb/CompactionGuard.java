package io.leme.store.storage.rocksdb;

import io.leme.store.base.Ticker;
import io.leme.store.storage.space.FreeSpace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops compactions before they fill the disk, because the member ends when it cannot write its
/// log. The size of their output is not known in advance, so the free space is watched while they
/// run, and they write no faster than it is watched. They resume when the free space has doubled,
/// or after a minute.
///
/// Threads: one of its own, which also runs [HistoryCompression] and looks for background errors;
/// the methods may be called by any.
final class CompactionGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CompactionGuard.class);

    private static final Duration CHECK = Duration.ofMillis(100);
    private static final Duration RARE_CHECK = Duration.ofSeconds(1);

    /// With more free space, no disk is filled between two rare checks.
    private static final long AMPLE_BYTES = 32L << 30;

    /// RocksDB's rate is limited so that it needs at least this long to fill the free space. This
    /// outlasts a late check, because a pause of the JVM does not stop RocksDB.
    private static final Duration FILL = Duration.ofSeconds(3);

    /// Replaces [#FILL] while compactions wait for space, because only flushes write then.
    private static final Duration FLUSH_FILL = Duration.ofMillis(500);

    private static final Duration RETRY = Duration.ofMinutes(1);

    /// An automatic compaction notices that it was aborted after at most this many rows.
    private static final int ROWS_UNTIL_ABORT = 1024;

    /// With more free space, even the largest rows fit.
    private static final long PLENTY_BYTES = 4L << 30;

    private final Ticker ticker;
    private final RocksDB database;
    private final ColumnFamilies families;
    private final RateLimiter rate;
    private final HistoryCompression compression;
    private final RocksFailures failures;
    private final Path directory;
    private final Thread thread;

    private volatile boolean ample;
    private boolean paused;
    private boolean closed;
    private long pausedNanos;
    private long freeAtPauseBytes;

    /// Of the manual compaction that runs alone.
    private @Nullable CompactRangeOptions manual;

    /// Must be closed before `database`.
    ///
    /// @param options with which `database` was opened
    CompactionGuard(
            RocksDB database,
            ColumnFamilies families,
            RocksOptions options,
            RocksFailures failures,
            Path directory,
            Ticker ticker) {
        this.failures = failures;
        this.ticker = ticker;
        this.database = database;
        this.families = families;
        this.rate = options.writeRate();
        this.directory = directory;
        compression = new HistoryCompression(database, families, HistoryCompression.LONG_BYTES);
        if (!options.compactsAtOpen()) {
            pause();
            freeAtPauseBytes = 0;
        }
        thread = Thread.ofPlatform().daemon().name("compaction-guard").unstarted(this::watch);
        thread.start();
    }

    /// Whether compactions may begin while a database in `directory` is opened, before a guard has
    /// measured its tables. A compaction of large rows can't be aborted in time.
    static boolean hasRoomForAnyCompaction(Path directory) {
        return FreeSpace.of(directory).freeBytes() >= PLENTY_BYTES;
    }

    /// Lets a manual compaction run alone, until it is cancelled through its `options` for lack of
    /// space. It notices that at once, and so can use more of the disk than an automatic one.
    synchronized void beginManual(CompactRangeOptions options) {
        pause();
        if (manual == null) {
            database.resumeAllCompactions();
        }
        manual = options;
        check(ticker.nanos());
    }

    synchronized void endManual() {
        if (manual != null) {
            manual = null;
            database.abortAllCompactions();
            freeAtPauseBytes = 0;
        }
    }

    private void watch() {
        while (check(ticker.nanos())) {
            LockSupport.parkNanos((ample ? RARE_CHECK : CHECK).toNanos());
        }
    }

    /// @return false when closed
    private synchronized boolean check(long nowNanos) {
        if (closed) {
            return false;
        }
        failures.checkBackground(database);
        compression.check();
        FreeSpace space = FreeSpace.of(directory);
        long free = space.freeBytes();
        ample = free > AMPLE_BYTES && !paused;
        limitRate(space, FILL);
        if (manual != null) {
            if (free < space.margins().compactionFloorBytes()) {
                manual.setCanceled(true);
            }
        } else if (free < PLENTY_BYTES && free < space.margins().workingBytes() + bytesToKeep()) {
            if (pause()) {
                LOG.info("compactions of {} wait for more free space", directory);
            }
        } else if (free > 2 * freeAtPauseBytes || nowNanos - pausedNanos > RETRY.toNanos()) {
            resume();
        }
        if (paused && manual == null) {
            limitRate(space, FLUSH_FILL);
        }
        return true;
    }

    private void limitRate(FreeSpace space, Duration fill) {
        long floor = space.margins().compactionFloorBytes();
        long fillableBytes = Math.clamp(space.freeBytes(), floor, AMPLE_BYTES);
        rate.setBytesPerSecond(fillableBytes * 1000 / fill.toMillis());
    }

    /// The next flush, and what compactions of all tables write after they were aborted.
    private long bytesToKeep() {
        long unflushed = 0;
        long afterAbort = 0;
        try {
            unflushed = database.getAggregatedLongProperty("rocksdb.cur-size-all-mem-tables");
            for (ColumnFamilyHandle family : families.all()) {
                long bytes = database.getLongProperty(family, "rocksdb.live-sst-files-size");
                long rows = database.getLongProperty(family, "rocksdb.estimate-num-keys");
                afterAbort += bytes / Math.max(1, rows / ROWS_UNTIL_ABORT);
            }
        } catch (RocksDBException e) {
            LOG.debug("cannot measure the tables", e);
        }
        return unflushed + Math.min(afterAbort, PLENTY_BYTES / 2);
    }

    /// @return false if compactions were paused already
    private boolean pause() {
        if (paused) {
            return false;
        }
        paused = true;
        // Blocks until the running compactions have ended and deleted their output.
        database.abortAllCompactions();
        setAutomatic(false);
        pausedNanos = ticker.nanos();
        freeAtPauseBytes = FreeSpace.of(directory).freeBytes();
        return true;
    }

    synchronized void resume() {
        if (paused) {
            limitRate(FreeSpace.of(directory), FILL);
            setAutomatic(true);
            database.resumeAllCompactions();
            paused = false;
        }
    }

    /// Pauses or resumes the compactions of a new family, like those of the others. RocksDB also
    /// writes a new `OPTIONS` file.
    synchronized void renewOptions() {
        setAutomatic(!paused);
    }

    /// With automatic compactions, RocksDB would stop all writes when too many files wait for one.
    private void setAutomatic(boolean automatic) {
        var options = MutableColumnFamilyOptions.builder().setDisableAutoCompactions(!automatic);
        for (ColumnFamilyHandle family : families.all()) {
            try {
                database.setOptions(family, options.build());
            } catch (RocksDBException e) {
                // The option takes effect even if its file cannot be written to a full disk.
                LOG.debug("cannot save the options", e);
            }
        }
    }

    /// Waits for a check that runs; no later one touches the database.
    @Override
    public synchronized void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
