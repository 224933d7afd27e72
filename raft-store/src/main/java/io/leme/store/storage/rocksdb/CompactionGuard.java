package io.leme.store.storage.rocksdb;

import io.leme.store.storage.space.FreeSpace;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactRangeOptions;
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
/// Threads: one of its own; the methods may be called by any.
final class CompactionGuard implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CompactionGuard.class);

    private static final Duration CHECK = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofMinutes(1);

    /// An automatic compaction notices that it was aborted after at most this many rows.
    private static final int ROWS_UNTIL_ABORT = 1024;

    /// With more free space, even the largest rows fit.
    private static final long PLENTY_BYTES = 4L << 30;

    /// A quarter of the flushed files at which RocksDB stops writes.
    private static final int WAITING_FILES = 32;

    private final RocksDB database;
    private final ColumnFamilies families;
    private final RateLimiter rate;
    private final Path directory;
    private final Thread thread;
    private volatile boolean paused;

    private boolean closed;
    private long pausedNanos;
    private long freeAtPauseBytes;

    /// Of the manual compaction that runs alone.
    private @Nullable CompactRangeOptions manual;

    /// Must be closed before `database`.
    CompactionGuard(RocksDB database, ColumnFamilies families, RateLimiter rate, Path directory) {
        this.database = database;
        this.families = families;
        this.rate = rate;
        this.directory = directory;
        thread = Thread.ofPlatform().daemon().name("compaction-guard").unstarted(this::watch);
        thread.start();
    }

    /// Whether compactions are paused, and so many files wait for them that more writes would
    /// stall.
    boolean isBlocked() throws RocksDBException {
        if (paused) {
            for (ColumnFamilyHandle family : families.all()) {
                String files = database.getProperty(family, "rocksdb.num-files-at-level0");
                if (Integer.parseInt(files) >= WAITING_FILES) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Lets a manual compaction run while automatic ones are disabled, until it is cancelled
    /// through its `options` for lack of space. It notices that at once, and so can use more of the
    /// disk.
    synchronized void beginManual(CompactRangeOptions options) {
        manual = options;
        resume();
        check();
    }

    synchronized void endManual() {
        manual = null;
        check();
    }

    private void watch() {
        while (check()) {
            LockSupport.parkNanos(CHECK.toNanos());
        }
    }

    /// @return false when closed
    private synchronized boolean check() {
        if (closed) {
            return false;
        }
        FreeSpace space = FreeSpace.of(directory);
        long free = space.freeBytes();
        long floor = space.margins().compactionFloorBytes();
        // Takes five checks to fill the disk. Without a limit, writes go to the page cache at once.
        rate.setBytesPerSecond(2 * Math.clamp(free, floor, PLENTY_BYTES * 8));
        if (manual != null) {
            if (free < floor) {
                manual.setCanceled(true);
            }
        } else if (free < PLENTY_BYTES && free < floor + bytesUntilAbort()) {
            pause();
        } else if (free > 2 * freeAtPauseBytes
                || System.nanoTime() - pausedNanos > RETRY.toNanos()) {
            resume();
        }
        return true;
    }

    /// What a compaction of the table with the largest rows writes after it was aborted.
    private long bytesUntilAbort() {
        long most = 0;
        try {
            for (ColumnFamilyHandle family : families.all()) {
                long bytes = database.getLongProperty(family, "rocksdb.live-sst-files-size");
                long rows = database.getLongProperty(family, "rocksdb.estimate-num-keys");
                most = Math.max(most, bytes / Math.max(1, rows / ROWS_UNTIL_ABORT));
            }
        } catch (RocksDBException e) {
            LOG.debug("cannot measure the tables", e);
        }
        return Math.min(most, PLENTY_BYTES / 2);
    }

    private void pause() {
        if (!paused) {
            paused = true;
            // Returns when they have ended and their files are deleted.
            database.abortAllCompactions();
            pausedNanos = System.nanoTime();
            freeAtPauseBytes = FreeSpace.of(directory).freeBytes();
            LOG.info("compactions of {} wait for more free space", directory);
        }
    }

    synchronized void resume() {
        if (paused) {
            database.resumeAllCompactions();
            paused = false;
        }
    }

    /// Waits for a check that runs; no later one touches the database.
    @Override
    public synchronized void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
