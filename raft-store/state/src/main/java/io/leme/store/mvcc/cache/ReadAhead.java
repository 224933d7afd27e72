package io.leme.store.mvcc.cache;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.base.StoreBudget;
import io.leme.store.base.Ticker;
import io.leme.store.command.Command;
import io.leme.store.command.DeleteRange;
import io.leme.store.command.Envelope;
import io.leme.store.command.Put;
import io.leme.store.command.Range;
import io.leme.store.command.Transaction;
import io.leme.store.command.TxnOperation;
import io.leme.store.command.WrappedCommand;
import io.leme.store.mvcc.revision.StoredVersion;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Reader;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.Table;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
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

    private final Ticker ticker;
    private final LatestVersionCache latest;
    private final ThreadPoolExecutor threads;

    /// With the ticker of the system, for the state machine, which may hold no clock itself.
    public ReadAhead(LatestVersionCache latest) {
        this(latest, Ticker.SYSTEM);
    }

    /// @param latest receives the rows that were read
    ReadAhead(LatestVersionCache latest, Ticker ticker) {
        this.ticker = ticker;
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
    /// @param withPrevious the keys whose events get their previous values
    /// @param tables opens a snapshot of the current state
    public void load(
            List<Envelope> entry, Predicate<Bytes> withPrevious, Supplier<Snapshot> tables) {
        latest.loadedValues(Map.of());
        Map<Bytes, Boolean> missing = new LinkedHashMap<>();
        for (Envelope envelope : entry) {
            envelope.commands().forEach(command -> collect(command, withPrevious, missing));
        }
        if (missing.size() > 1) {
            read(List.copyOf(missing.entrySet()), tables);
        }
    }

    /// @param missing receives keys, each with whether its separate value is needed too
    private void collect(
            Command command, Predicate<Bytes> withPrevious, Map<Bytes, Boolean> missing) {
        switch (command) {
            case TxnOperation operation -> collect(operation, withPrevious, missing);
            case WrappedCommand wrapped -> collect(wrapped.command(), withPrevious, missing);
            default -> {
                // Names no keys.
            }
        }
    }

    private void collect(
            TxnOperation operation, Predicate<Bytes> withPrevious, Map<Bytes, Boolean> missing) {
        switch (operation) {
            case Put put ->
                    collect(
                            put.key(),
                            withPrevious.test(put.key()) || put.prevKv() || put.ignoreValue(),
                            missing);
            case DeleteRange delete ->
                    collect(
                            delete.range(),
                            withPrevious.test(delete.range().from()) || delete.prevKv(),
                            missing);
            case Range range -> collect(range.range(), false, missing);
            case Transaction txn -> {
                txn.compares().forEach(compare -> collect(compare.range(), false, missing));
                txn.success().forEach(each -> collect(each, withPrevious, missing));
                txn.failure().forEach(each -> collect(each, withPrevious, missing));
            }
        }
    }

    private void collect(KeyInterval range, boolean withValue, Map<Bytes, Boolean> missing) {
        if (range.isSingle()) {
            collect(range.from(), withValue, missing);
        }
    }

    private void collect(Bytes key, boolean withValue, Map<Bytes, Boolean> missing) {
        if (!latest.contains(key, withValue)) {
            missing.merge(key, withValue, Boolean::logicalOr);
        }
    }

    private void read(List<Map.Entry<Bytes, Boolean>> keys, Supplier<Snapshot> tables) {
        @Nullable Bytes[] rows;
        try (Snapshot snapshot = tables.get()) {
            var read = new ParallelRead(keys, snapshot);
            rows = read.readRows();
            latest.loadedValues(read.withValues);
        }
        for (int i = 0; i < rows.length; i++) {
            Bytes row = rows[i];
            if (row != null) {
                latest.loaded(keys.get(i).getKey(), row);
            }
        }
    }

    @Override
    public void close() {
        threads.shutdown();
    }

    /// Reads rows that are about to be overwritten.
    private record ReplacingReader(Snapshot snapshot) implements Reader {
        @Override
        public @Nullable Bytes get(Table table, Bytes key) {
            return snapshot.getToReplace(table, key);
        }

        @Override
        public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
            return snapshot.cursor(table, from, until);
        }
    }

    /// A batch of rows that several threads read. Each takes the next row that no thread has taken,
    /// until there is none left or the rows reach [#MAX_BYTES] together.
    private final class ParallelRead {
        private final List<Map.Entry<Bytes, Boolean>> keys;
        private final Map<Bytes, StoredVersion> withValues = new ConcurrentHashMap<>();
        private final Snapshot snapshot;
        private final @Nullable Bytes[] rows;
        private final AtomicInteger taken = new AtomicInteger();
        private final AtomicLong bytes = new AtomicLong();
        private final AtomicInteger pending;
        private final CompletableFuture<Void> complete = new CompletableFuture<>();
        private volatile @Nullable Throwable failure;

        ParallelRead(List<Map.Entry<Bytes, Boolean>> keys, Snapshot snapshot) {
            this.keys = keys;
            this.snapshot = snapshot;
            this.rows = new Bytes[keys.size()];
            this.pending = new AtomicInteger(keys.size());
        }

        /// Returns the rows in the order of the keys: [LatestVersionCache#NO_ROW] if there is no
        /// such key, and null if the row was not read.
        @Nullable Bytes[] readRows() {
            int slowReads = 0;
            long startNanos = ticker.nanos();
            long startBytes = 0;
            while (readNext()) {
                long endNanos = ticker.nanos();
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
                    rows[next] = read(keys.get(next).getKey(), keys.get(next).getValue());
                }
            } catch (RuntimeException | Error e) {
                failure = e;
            }
            if (pending.decrementAndGet() == 0) {
                complete.complete(null);
            }
            return true;
        }

        private Bytes read(Bytes key, boolean withValue) {
            Bytes row = snapshot.getToReplace(Table.LIVE, key);
            if (row == null) {
                return LatestVersionCache.NO_ROW;
            }
            bytes.addAndGet(row.length());
            if (withValue && StoredVersion.isSeparate(row.toBuffer())) {
                StoredVersion version = StoredVersion.of(row, new ReplacingReader(snapshot));
                bytes.addAndGet(version.value().length());
                withValues.put(key, version);
            }
            return row;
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
