package io.leme.store.ratis.read;

import io.leme.store.base.Ticker;
import io.leme.store.error.StoreError;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Shares requests for the read index among callers, and completes them when this member has
/// applied that index.
///
/// One request is in flight, however many callers there are: the ones that come meanwhile share the
/// next request ([PendingReads]).
///
/// A request that fails is repeated every [#RETRY], because a read index may be asked for any
/// number of times. Callers whose time is up fail with TIMEOUT, as etcd's reads do.
///
/// Threads: any.
final class ReadIndexBatcher {
    private static final Duration RETRY = Duration.ofMillis(20);

    private final Source source;
    private final AppliedIndex applied;
    private final ScheduledExecutorService timer;
    private final Executor completions;
    private final Ticker ticker;
    private final PendingReads pending;

    private boolean requesting;
    private boolean closed;

    /// The leader, which may be this member.
    interface Source {
        /// The read index at a time after this call.
        CompletableFuture<Long> readIndex();

        /// Whether [#readIndex] needs no other member, and so completes before it returns.
        boolean answersAtOnce();
    }

    /// @param timeout how long a caller waits
    ReadIndexBatcher(
            Source source,
            AppliedIndex applied,
            Duration timeout,
            ScheduledExecutorService timer,
            Executor completions,
            Ticker ticker) {
        this.source = source;
        this.applied = applied;
        this.timer = timer;
        this.completions = completions;
        this.ticker = ticker;
        this.pending = new PendingReads(ticker, timeout);
    }

    /// As [io.leme.store.consensus.ReadIndex#await].
    CompletableFuture<Void> await() {
        PendingReads.Group joined;
        synchronized (this) {
            if (closed) {
                return StoreError.STOPPED.failedFuture();
            }
            joined = pending.join();
        }
        requestIfDue();
        return joined.result();
    }

    /// Begins a request unless one is in flight.
    private void requestIfDue() {
        synchronized (this) {
            if (requesting || !pending.hasNext()) {
                return;
            }
            requesting = true;
        }
        request();
    }

    /// Fails callers whose time is up.
    void expire(long nowNanos) {
        List<PendingReads.Group> late;
        synchronized (this) {
            late = pending.removeExpired(nowNanos);
        }
        late.forEach(group -> group.fail(StoreError.TIMEOUT));
    }

    void close() {
        List<PendingReads.Group> open;
        synchronized (this) {
            closed = true;
            open = pending.removeAll();
        }
        open.forEach(group -> group.fail(StoreError.STOPPED));
    }

    private void request() {
        synchronized (this) {
            if (!pending.beginRequest()) {
                requesting = false;
                return;
            }
        }
        var _ = source.readIndex().whenComplete(this::replied);
    }

    private void replied(@Nullable Long index, @Nullable Throwable failure) {
        if (failure != null || index == null) {
            retryLater();
            return;
        }
        List<PendingReads.Group> confirmed;
        boolean hasNext;
        synchronized (this) {
            confirmed = pending.removeRequested();
            hasNext = pending.hasNext();
            requesting = false;
        }
        if (hasNext) {
            if (source.answersAtOnce()) {
                // On another thread: a request that needs no other member would recurse here.
                completions.execute(this::requestIfDue);
            } else {
                requestIfDue();
            }
        }
        release(confirmed, index);
    }

    /// Completes the callers when this member has applied the entry at `index`.
    private void release(List<PendingReads.Group> confirmed, long index) {
        if (confirmed.isEmpty()) {
            return;
        }
        long left = confirmed.getLast().untilNanos() - ticker.nanos();
        var _ =
                applied.reached(index, Duration.ofNanos(Math.max(left, 1)))
                        .whenComplete((done, late) ->
                                confirmed.forEach(group -> {
                                    if (late == null) {
                                        group.complete();
                                    } else {
                                        group.fail(StoreError.TIMEOUT);
                                    }
                                }));
    }

    private void retryLater() {
        try {
            var _ = timer.schedule(this::request, RETRY.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            close();
        }
    }
}
