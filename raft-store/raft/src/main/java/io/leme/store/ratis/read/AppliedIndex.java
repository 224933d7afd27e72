package io.leme.store.ratis.read;

import io.leme.store.consensus.LogPosition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// The last entry that this member has applied, and the callers that wait for a later one.
///
/// The apply thread moves the index, any thread waits. There is one waiter for each open round of
/// [ReadIndexBatcher]; a waiter whose time is up is removed.
public final class AppliedIndex {
    private final Executor completions;
    private final PriorityQueue<Waiter> waiters =
            new PriorityQueue<>(Comparator.comparingLong(Waiter::index));
    private volatile LogPosition position;

    public AppliedIndex(LogPosition position, Executor completions) {
        this.position = position;
        this.completions = completions;
    }

    public long index() {
        return position.index();
    }

    /// Completes when entry `index` is applied, or fails after `timeout`.
    CompletableFuture<Void> reached(long index, Duration timeout) {
        if (index() >= index) {
            return CompletableFuture.completedFuture(null);
        }
        Waiter waiter = new Waiter(index, new CompletableFuture<>());
        synchronized (waiters) {
            if (index() >= index) {
                return CompletableFuture.completedFuture(null);
            }
            waiters.add(waiter);
        }
        return waiter.done()
                .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .whenComplete((reached, late) -> {
                    if (late != null) {
                        remove(waiter);
                    }
                });
    }

    private void remove(Waiter waiter) {
        synchronized (waiters) {
            waiters.remove(waiter);
        }
    }

    public void moveTo(LogPosition to) {
        List<Waiter> released = new ArrayList<>();
        synchronized (waiters) {
            position = to;
            for (Waiter first = waiters.peek();
                    first != null && first.index() <= to.index();
                    first = waiters.peek()) {
                released.add(waiters.remove());
            }
        }
        if (!released.isEmpty()) {
            completions.execute(() -> released.forEach(waiter -> waiter.done().complete(null)));
        }
    }

    private record Waiter(long index, CompletableFuture<Void> done) {}
}
