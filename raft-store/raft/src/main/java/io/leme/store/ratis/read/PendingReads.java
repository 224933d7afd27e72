package io.leme.store.ratis.read;

import io.leme.store.base.Ticker;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Callers that wait for a read index, in groups that share one.
///
/// There is a group for each request within the timeout. Guarded by the lock of [ReadIndexBatcher].
final class PendingReads {
    private final Ticker ticker;
    private final Duration timeout;
    private final Deque<Group> requested = new ArrayDeque<>();
    private @Nullable Group next;

    PendingReads(Ticker ticker, Duration timeout) {
        this.ticker = ticker;
        this.timeout = timeout;
    }

    /// Adds a caller to the group of the next request.
    Group join() {
        Group joined = next;
        if (joined == null) {
            joined = new Group(ticker.nanos() + timeout.toNanos());
            next = joined;
        }
        return joined;
    }

    /// Whether somebody waits for the next request.
    boolean hasNext() {
        return next != null;
    }

    /// The request that begins now is for all groups that wait.
    ///
    /// @return whether there are any
    boolean beginRequest() {
        if (next != null) {
            requested.add(next);
            next = null;
        }
        return !requested.isEmpty();
    }

    /// Removes the groups whose request has been answered.
    List<Group> removeRequested() {
        List<Group> removed = List.copyOf(requested);
        requested.clear();
        return removed;
    }

    List<Group> removeExpired(long nowNanos) {
        List<Group> removed = new ArrayList<>();
        for (Group first = requested.peek();
                first != null && first.untilNanos - nowNanos <= 0;
                first = requested.peek()) {
            removed.add(requested.remove());
        }
        if (next != null && next.untilNanos - nowNanos <= 0) {
            removed.add(next);
            next = null;
        }
        return removed;
    }

    List<Group> removeAll() {
        var _ = beginRequest();
        return removeRequested();
    }

    static final class Group {
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private final long untilNanos;

        private Group(long untilNanos) {
            this.untilNanos = untilNanos;
        }

        long untilNanos() {
            return untilNanos;
        }

        CompletableFuture<Void> result() {
            return done.copy();
        }

        void complete() {
            done.complete(null);
        }

        void fail(StoreError error) {
            done.completeExceptionally(new StoreErrorException(error));
        }
    }
}
