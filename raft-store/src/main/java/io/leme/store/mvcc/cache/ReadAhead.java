package io.leme.store.mvcc.cache;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.StoreBudget;
import io.leme.store.command.CallerCommand;
import io.leme.store.command.Command;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.Table;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Loads the latest versions of the keys that the commands of an entry name into
/// [LatestVersionCache], before the commands run one after the other. In a store that is larger
/// than the memory each command would otherwise wait for the disk alone, and a disk serves many
/// concurrent reads in the time of one.
///
/// Rows that are in memory, ours or the kernel's page cache, are read by the calling thread,
/// because handing them to other threads takes longer. Other threads help as soon as some rows have
/// taken as long as a disk access.
///
/// Used by the apply thread only.
public final class ReadAhead implements AutoCloseable {
    private static final int MAX_THREADS = 15;
    private static final long THREAD_KEEP_ALIVE_SECONDS = 10;

    /// Reads that take longer went to the disk; one from the page cache takes a few microseconds.
    private static final long SLOW_READ_NANOS = 40_000;

    /// A large row may take this much longer for each byte, because it is decompressed and copied.
    private static final long SLOW_NANOS_PER_BYTE = 5;

    /// Number of slow reads before other threads help. A single one may have other reasons, such as
    /// a preempted thread.
    private static final int SLOW_READS = 3;

    /// Bounds the memory for rows, because small commands may name many large ones.
    private static final long MAX_BYTES = Math.min(8 << 20, StoreBudget.ofHeap().cacheBytes() / 2);

    private static final Logger LOG = LoggerFactory.getLogger(ReadAhead.class);

    private final LatestVersionCache latest;
    private final ThreadPoolExecutor threads;

    /// @param latest receives the rows that were read
    public ReadAhead(LatestVersionCache latest) {
        this.latest = latest;
        this.threads =
                new ThreadPoolExecutor(
                        MAX_THREADS,
                        MAX_THREADS,
                        THREAD_KEEP_ALIVE_SECONDS,
                        TimeUnit.SECONDS,
                        new LinkedBlockingQueue<>(),
                        Thread.ofPlatform().daemon().name("read-ahead-", 0).factory());
        threads.allowCoreThreadTimeOut(true);
    }

    /// Reads the keys that the commands of an entry name and that are not cached yet.
    ///
    /// @param tables opens a snapshot of the current state
    public void load(List<Envelope> entry, Supplier<Snapshot> tables) {
        Set<Bytes> missing = new LinkedHashSet<>();
        for (Envelope envelope : entry) {
            envelope.commands().forEach(command -> collect(command, missing));
        }
        if (missing.size() > 1) {
            read(List.copyOf(missing), tables);
        }
    }

    private void collect(Command command, Set<Bytes> missing) {
        switch (command) {
            case TxnOperation operation -> collect(operation, missing);
            case CallerCommand callerCommand -> collect(callerCommand.command(), missing);
            default -> {
                // Names no keys.
            }
        }
    }

    private void collect(TxnOperation operation, Set<Bytes> missing) {
        switch (operation) {
            case Put put -> collect(put.key(), missing);
            case DeleteRange delete -> collect(delete.range(), missing);
            case Range range -> collect(range.range(), missing);
            case Transaction txn -> {
                txn.compares().forEach(compare -> collect(compare.range(), missing));
                txn.success().forEach(each -> collect(each, missing));
                txn.failure().forEach(each -> collect(each, missing));
            }
        }
    }

    private void collect(KeyInterval range, Set<Bytes> missing) {
        if (range.isSingle()) {
            collect(range.from(), missing);
        }
    }

    private void collect(Bytes key, Set<Bytes> missing) {
        if (!latest.contains(key)) {
            missing.add(key);
        }
    }

    private void read(List<Bytes> keys, Supplier<Snapshot> tables) {
        @Nullable Bytes[] rows;
        try (Snapshot snapshot = tables.get()) {
            rows = new ParallelRead(keys, snapshot).readRows();
        }
        for (int i = 0; i < rows.length; i++) {
            Bytes row = rows[i];
            if (row != null) {
                latest.loaded(keys.get(i), row);
            }
        }
    }

    @Override
    public void close() {
        threads.shutdown();
    }

    /// A batch of rows that several threads read. Each takes the next row that no thread has taken,
    /// until there is none left or the rows reach [#MAX_BYTES] together.
    private final class ParallelRead {
        private final List<Bytes> keys;
        private final Snapshot snapshot;
        private final @Nullable Bytes[] rows;
        private final AtomicInteger taken = new AtomicInteger();
        private final AtomicLong bytes = new AtomicLong();
        private final AtomicInteger pending;
        private final CompletableFuture<Void> complete = new CompletableFuture<>();
        private volatile @Nullable Throwable failure;

        ParallelRead(List<Bytes> keys, Snapshot snapshot) {
            this.keys = keys;
            this.snapshot = snapshot;
            this.rows = new Bytes[keys.size()];
            this.pending = new AtomicInteger(keys.size());
        }

        /// Returns the rows in the order of the keys: [LatestVersionCache#NO_ROW] if there is no
        /// such key, and null if the row was not read.
        @Nullable Bytes[] readRows() {
            int slowReads = 0;
            long startNanos = System.nanoTime();
            long startBytes = 0;
            while (readNext()) {
                long endNanos = System.nanoTime();
                long endBytes = bytes.get();
                long slowNanos = SLOW_READ_NANOS + SLOW_NANOS_PER_BYTE * (endBytes - startBytes);
                if (endNanos - startNanos > slowNanos && ++slowReads == SLOW_READS) {
                    startThreads();
                }
                startNanos = endNanos;
                startBytes = endBytes;
            }
            awaitCompletion();
            return rows;
        }

        private void startThreads() {
            int left = Math.min(MAX_THREADS, keys.size() - taken.get());
            try {
                for (int i = 0; i < left; i++) {
                    threads.execute(this::readAll);
                }
            } catch (RejectedExecutionException | OutOfMemoryError e) {
                LOG.debug("cannot start more threads to read ahead", e);
            }
        }

        private void readAll() {
            while (readNext()) {
                // readNext() does all the work.
            }
        }

        /// Reads the next row; returns false if all rows are taken.
        private boolean readNext() {
            int next = taken.getAndIncrement();
            if (next >= rows.length) {
                return false;
            }
            try {
                if (bytes.get() < MAX_BYTES) {
                    Bytes row = snapshot.getToReplace(Table.LIVE, keys.get(next));
                    rows[next] = row == null ? LatestVersionCache.NO_ROW : row;
                    bytes.addAndGet(row == null ? 0 : row.length());
                }
            } catch (RuntimeException | Error e) {
                failure = e;
            }
            if (pending.decrementAndGet() == 0) {
                complete.complete(null);
            }
            return true;
        }

        /// Waits also if a read has failed, because the other threads still use the snapshot.
        private void awaitCompletion() {
            complete.join();
            Throwable cause = failure;
            if (cause != null) {
                throw new StorageException("cannot read ahead", cause);
            }
        }
    }
}
