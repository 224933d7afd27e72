package io.leme.store.storage.memtable;

import io.leme.common.lifecycle.Waiting;
import io.leme.store.base.ByteSource;
import io.leme.store.base.Bytes;
import io.leme.store.base.StoreBudget;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.CorruptionException;
import io.leme.store.storage.Cursor;
import io.leme.store.storage.Snapshot;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.Table;
import io.leme.store.storage.VerificationProgress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Keeps recently written rows in a memtable, in front of an engine that receives them in large
/// sorted batches. If a row was written repeatedly, the engine gets only its last state. This costs
/// the engine a fraction of writing rows at random places, one log entry after the other.
///
/// A full memtable becomes immutable and a new one becomes active. A thread then drains the
/// immutable one into the engine, in a single batch, so the engine always holds the state at the
/// end of some batch. A memtable that is not written for a while is drained as well. There is never
/// more than one immutable memtable: [#newBatch] blocks the writer until the previous one is
/// drained.
///
/// Threads: any, but batches are written by one at a time. A lock guards the latest [SuperVersion].
/// It is not held while the engine works, except for taking a snapshot.
public final class MemTableBackend implements Backend {
    private static final long IDLE_MILLIS = 250;

    /// With more rows, the hash chains of [MemTable] would become long.
    private static final int MAX_ROWS = 1 << 17;

    private final Backend engine;
    private final long maxBytes;
    private final Runnable afterDrain;
    private final Thread thread;
    private final PointLookupCache cache;
    private final List<GapCache> gaps =
            Stream.of(Table.values())
                    .sorted(Comparator.comparingInt(Table::number))
                    .map(GapCache::new)
                    .toList();
    private final AtomicReference<@Nullable MemTable> recycled = new AtomicReference<>();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private SuperVersion latest;
    private boolean closing;
    private boolean closed;

    /// Number of memtables created so far, including the active one.
    private long createdMemTables = 1;

    /// Number of memtables drained into the engine, which is also the engine's generation in
    /// [PointLookupCache]. Changes on no other thread while a memtable is drained.
    private long drainedMemTables;

    private @Nullable Throwable failure;

    /// Takes ownership of `engine`.
    ///
    /// @param maxBytes size of a memtable; memory for at most three of them is used, unless readers
    ///   keep old snapshots open
    /// @param afterDrain runs on the drain thread after each drained memtable: a snapshot that is
    ///   taken then needs fewer rows in memory. It may wait for writers, but not for [#newBatch].
    public MemTableBackend(Backend engine, long maxBytes, Runnable afterDrain) {
        this.engine = engine;
        this.maxBytes = maxBytes;
        this.afterDrain = afterDrain;
        this.cache =
                new PointLookupCache(Math.min(32L << 20, StoreBudget.ofHeap().cacheBytes() / 2));
        this.latest =
                new SuperVersion(
                        newMemTable(), null, engine.snapshot(), drainedMemTables, cache, gaps);
        this.thread = Thread.ofPlatform().daemon().name("memtable-drain").unstarted(this::run);
        thread.start();
    }

    private MemTable newMemTable() {
        MemTable used = recycled.getAndSet(null);
        return used != null ? used : new MemTable(recycled::set);
    }

    /// Blocks while the active memtable is full and the previous one is not drained yet.
    @Override
    public Batch newBatch() {
        lock.lock();
        try {
            requireOpen();
            if (latest.active().hasEnoughLargeRows()) {
                rotate();
            }
            while (isFull(latest.active()) && !rotate()) {
                changed.awaitUninterruptibly();
                requireHealthy();
            }
            return new MemTableBatch();
        } finally {
            lock.unlock();
        }
    }

    private boolean isFull(MemTable rows) {
        return rows.bytes() >= maxBytes || rows.rowCount() >= MAX_ROWS;
    }

    /// Makes the active memtable immutable and begins a new one. Returns false if the previous one
    /// is not drained yet.
    private boolean rotate() {
        if (latest.immutable() != null) {
            return false;
        }
        SuperVersion before = latest;
        latest =
                new SuperVersion(
                        newMemTable(),
                        before.active(),
                        engine.snapshot(),
                        drainedMemTables,
                        cache,
                        gaps);
        before.release();
        createdMemTables++;
        changed.signalAll();
        return true;
    }

    @Override
    public void write(Batch batch) {
        lock.lock();
        try {
            requireOpen();
            MemTable rows = latest.active();
            boolean wasEmpty = rows.isEmpty();
            for (MemTableBatch.Change change : ((MemTableBatch) batch).changes()) {
                if (change.until() == null) {
                    rows.add(change.table(), change.key(), change.value());
                } else {
                    deleteRange(change.table(), change.key(), change.until());
                }
            }
            rows.publish();
            if (wasEmpty) {
                changed.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    private void deleteRange(Table table, Bytes from, Bytes until) {
        List<Bytes> toDelete = new ArrayList<>();
        MemTable rows = latest.active();
        try (Cursor cursor =
                latest.cursor(
                        table, new RowRange(from, until), ScanMode.FORWARD, rows.addedRows())) {
            while (cursor.next()) {
                toDelete.add(cursor.key());
            }
        }
        toDelete.forEach(key -> rows.add(table, key, null));
    }

    @Override
    public void writeInBackground(Batch batch) {
        write(batch);
    }

    @Override
    public @Nullable Bytes get(Table table, Bytes key) {
        try (Snapshot now = snapshot()) {
            return now.getToReplace(table, key);
        }
    }

    @Override
    public Cursor cursor(Table table, Bytes from, @Nullable Bytes until) {
        try (Snapshot now = snapshot()) {
            return now.cursor(table, from, until);
        }
    }

    @Override
    public Snapshot snapshot() {
        lock.lock();
        try {
            requireOpen();
            latest.retain();
            return latest.snapshot();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Backend drainToEngine() {
        lock.lock();
        try {
            requireOpen();
            drainAll();
            return engine;
        } finally {
            lock.unlock();
        }
    }

    /// Writes a batch of the engine that may change any rows, as a generation of its own.
    public void writeToEngine(Batch batch) {
        lock.lock();
        try {
            drainToEngine().write(batch);
            createdMemTables++;
            gaps.forEach(GapCache::clear);
            cache.advanceAll();
            finishDrain();
        } finally {
            lock.unlock();
        }
    }

    /// Waits until the engine holds everything written so far.
    private void drainAll() {
        long target = latest.active().isEmpty() ? createdMemTables - 1 : createdMemTables;
        while (drainedMemTables < target) {
            if (createdMemTables != target || !rotate()) {
                changed.awaitUninterruptibly();
                requireHealthy();
            }
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the backend is closed");
        }
        requireHealthy();
    }

    private void requireHealthy() {
        Throwable cause = failure;
        if (cause != null) {
            throw new StorageException("cannot drain a memtable to the engine", cause);
        }
    }

    private void run() {
        try {
            MemTable rows = awaitImmutable();
            while (rows != null) {
                // The latest SuperVersion holds a reference to the rows meanwhile.
                new FlushJob(rows).run(engine, cache, gaps);
                finishDrain();
                afterDrain.run();
                rows = awaitImmutable();
            }
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    /// Makes all further calls fail.
    void fail(Throwable cause) {
        lock.lock();
        try {
            failure = cause;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Waits for an immutable memtable, and returns null when closing. Makes the active one
    /// immutable if it is idle.
    private @Nullable MemTable awaitImmutable() {
        lock.lock();
        try {
            while (latest.immutable() == null && !closing) {
                int count = latest.active().rowCount();
                if (count == MemTable.NONE) {
                    changed.awaitUninterruptibly();
                } else if (isIdle(count)) {
                    rotate();
                }
            }
            return latest.immutable();
        } finally {
            lock.unlock();
        }
    }

    /// Waits, and returns true if nothing was written for [#IDLE_MILLIS] since there were `count`
    /// rows.
    private boolean isIdle(int count) {
        try {
            long left = TimeUnit.MILLISECONDS.toNanos(IDLE_MILLIS);
            while (left > 0 && !closing && latest.immutable() == null) {
                left = changed.awaitNanos(left);
            }
            return left <= 0 && latest.active().rowCount() == count;
        } catch (InterruptedException e) {
            throw new IllegalStateException("unexpected interrupt", e);
        }
    }

    private void finishDrain() {
        lock.lock();
        try {
            drainedMemTables++;
            refreshEngineSnapshot();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Installs a new snapshot of the engine, so that the old one does not pin rows that were
    /// removed since.
    private void refreshEngineSnapshot() {
        SuperVersion before = latest;
        latest =
                new SuperVersion(
                        before.active(), null, engine.snapshot(), drainedMemTables, cache, gaps);
        before.release();
    }

    @Override
    public void flush() {
        drainToEngine().flush();
        releaseRemovedRows();
    }

    /// Replaces the snapshots that pin removed rows: its own, and those that `afterDrain` renews.
    public void renewSnapshots() {
        drainToEngine();
        releaseRemovedRows();
        afterDrain.run();
    }

    /// Lets new snapshots stop pinning the rows that were removed directly in the engine.
    private void releaseRemovedRows() {
        lock.lock();
        try {
            // While a memtable is being drained, the engine may already hold rows that belong to a
            // later generation.
            if (!closing && latest.immutable() == null) {
                refreshEngineSnapshot();
            }
        } finally {
            lock.unlock();
        }
    }

    @Override
    public @Nullable Bytes durable(Table table, Bytes key) {
        return engine.durable(table, key);
    }

    @Override
    public void checkpoint(Path directory) {
        drainToEngine().checkpoint(directory);
    }

    @Override
    public <E extends Exception> void verify(VerificationProgress<E> progress) throws E {
        engine.verify(progress);
    }

    @Override
    public void onCorruption(Function<CorruptionException, StorageException> handler) {
        engine.onCorruption(handler);
    }

    @Override
    public long sizeBytes() {
        return engine.sizeBytes() + memTableBytes();
    }

    @Override
    public long liveBytes() {
        return engine.liveBytes() + memTableBytes();
    }

    @Override
    public long unflushedBytes() {
        return engine.unflushedBytes() + memTableBytes();
    }

    private long memTableBytes() {
        lock.lock();
        try {
            MemTable immutable = latest.immutable();
            return latest.active().bytes() + (immutable == null ? 0 : immutable.bytes());
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void compact() {
        engine.compact();
    }

    @Override
    public void close() {
        lock.lock();
        try {
            if (closing) {
                return;
            }
            if (failure == null) {
                drainAll();
            }
            closing = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        Waiting.forEndOf(thread);
        releaseLatest();
        engine.close();
    }

    private void releaseLatest() {
        lock.lock();
        try {
            closed = true;
            latest.release();
        } finally {
            lock.unlock();
        }
    }

    /// Collects changes for a [MemTableBackend] until they are written.
    private static final class MemTableBatch implements Batch {
        private final List<Change> changes = new ArrayList<>();

        /// @param value null for a deletion
        /// @param until null unless a range is deleted
        record Change(Table table, Bytes key, @Nullable ByteSource value, @Nullable Bytes until) {}

        @Override
        public void put(Table table, Bytes key, Bytes value) {
            put(table, key, (ByteSource) value);
        }

        @Override
        public void put(Table table, Bytes key, ByteSource value) {
            changes.add(new Change(table, key, value, null));
        }

        @Override
        public void delete(Table table, Bytes key) {
            changes.add(new Change(table, key, null, null));
        }

        @Override
        public void deleteRange(Table table, Bytes from, Bytes until) {
            changes.add(new Change(table, from, null, until));
        }

        List<Change> changes() {
            return changes;
        }
    }
}
