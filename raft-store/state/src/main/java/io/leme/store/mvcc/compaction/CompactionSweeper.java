package io.leme.store.mvcc.compaction;

import io.leme.common.lifecycle.Waiting;
import io.leme.store.base.StoreBudget;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Table;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// Runs a [CompactionSweep] on a thread of its own after each compaction. It pauses between steps,
/// so that requests have priority.
///
/// Threads: the sweep runs on one thread, which holds no lock while it works, and leaves lookups
/// and writes to a few workers. [#close] waits for the end of the current step, which is bounded.
/// The future of [#completed] completes on the sweep's thread.
public final class CompactionSweeper implements AutoCloseable {
    /// The more rows a step sorts, the closer they are to each other in the engine.
    private static final int ROWS_PER_STEP = 32_000;

    /// Each worker may hold a batch of megabytes, so a small heap has only one.
    private static final int WORKERS =
            Math.clamp(
                    Math.min(
                            Runtime.getRuntime().availableProcessors() / 2,
                            StoreBudget.ofHeap().cacheBytes() / (8 << 20)),
                    1,
                    4);

    private static final long PAUSE_MILLIS = 1;

    private final Backend backend;
    private final CompactionStats stats;
    private final Runnable renewSnapshots;
    private final Thread thread;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private boolean requested = true;
    private boolean closing;

    /// Completes at the end of the last requested sweep.
    private CompletableFuture<Void> completion = new CompletableFuture<>();

    private volatile @Nullable Throwable failure;

    /// Starts at once, to finish a sweep that was interrupted by the last stop.
    ///
    /// @param renewSnapshots replaces the snapshots that would pin removed rows while nothing is
    ///   written
    public CompactionSweeper(Backend backend, CompactionStats stats, Runnable renewSnapshots) {
        this.renewSnapshots = renewSnapshots;
        this.stats = stats;
        this.backend = backend;
        thread = Thread.ofPlatform().daemon().name("sweep").unstarted(this::run);
        thread.start();
    }

    /// Requests a sweep.
    public void wake() {
        lock.lock();
        try {
            if (!requested) {
                requested = true;
                completion = new CompletableFuture<>();
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /// Completes when everything is removed that compactions so far have hidden. Fails with
    /// [StoreErrorException] STOPPED if the sweeper is closed before.
    public CompletableFuture<Void> completed() {
        lock.lock();
        try {
            return completion.copy();
        } finally {
            lock.unlock();
        }
    }

    /// @throws IllegalStateException when a sweep has failed, because storage errors in the
    ///   background must stop the member
    public void requireHealthy() {
        Throwable cause = failure;
        if (cause != null) {
            throw new IllegalStateException("the sweep of compacted revisions failed", cause);
        }
    }

    private void run() {
        CompletableFuture<Void> current = awaitWork();
        ThreadFactory threads = Thread.ofPlatform().daemon().name("sweep-worker").factory();
        try (ExecutorService workers = Executors.newFixedThreadPool(WORKERS, threads)) {
            while (current != null && sweepAll(workers)) {
                current.complete(null);
                current = awaitWork();
            }
        } catch (RuntimeException | Error e) {
            failure = e;
        }
        failPending(current);
    }

    /// Returns false if the sweeper was closed before the end of the sweep.
    private boolean sweepAll(Executor workers) {
        stats.started();
        Backend engine = backend.drainToEngine();
        var sweep = new CompactionSweep(engine, ROWS_PER_STEP, stats, workers);
        boolean more = sweep.step();
        while (more && pause()) {
            more = sweep.step();
        }
        long bytes = sweep.removedValueBytes();
        return !more && (bytes == 0 || reclaim(engine, bytes));
    }

    /// Frees the space of large values on another thread, because only closing the engine ends
    /// that.
    ///
    /// @return false if the sweeper was closed before the end
    private boolean reclaim(Backend engine, long bytes) {
        renewSnapshots.run();
        var rewrite =
                CompletableFuture.runAsync(
                        () -> engine.reclaim(Table.VALUES, bytes),
                        Thread.ofPlatform().daemon().name("sweep-reclaim")::start);
        while (!rewrite.isDone()) {
            if (!pause()) {
                return false;
            }
        }
        rewrite.join();
        return true;
    }

    /// Waits for a requested sweep and returns the future to complete at its end; null when
    /// closing.
    private @Nullable CompletableFuture<Void> awaitWork() {
        lock.lock();
        try {
            while (!requested && !closing) {
                changed.awaitUninterruptibly();
            }
            requested = false;
            return closing ? null : completion;
        } finally {
            lock.unlock();
        }
    }

    private void failPending(@Nullable CompletableFuture<Void> current) {
        StoreErrorException stopped = new StoreErrorException(StoreError.STOPPED);
        lock.lock();
        try {
            // Prevents wake() from creating a future that would never complete.
            requested = true;
            completion.completeExceptionally(stopped);
        } finally {
            lock.unlock();
        }
        if (current != null) {
            current.completeExceptionally(stopped);
        }
    }

    /// Pauses between two steps; returns false when closing.
    private boolean pause() {
        lock.lock();
        try {
            long left = TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS);
            while (!closing && left > 0) {
                left = changed.awaitNanos(left);
            }
            return !closing;
        } catch (InterruptedException e) {
            throw new IllegalStateException("the sweep was interrupted", e);
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            closing = true;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        Waiting.forEndOf(thread);
    }
}
