package io.leme.store.consensus.groupcommit;

import io.leme.store.base.Ticker;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// A clock that jumps from one scheduled task to the next, on the test's thread.
final class VirtualTime extends ScheduledThreadPoolExecutor implements Ticker {
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(
                    Comparator.comparingLong(Task::nanos).thenComparingLong(Task::number));
    private long nanos;
    private long scheduled;

    private record Task(long nanos, long number, Runnable action) {}

    VirtualTime() {
        super(0);
    }

    @Override
    public long nanos() {
        return nanos;
    }

    /// Returns null, so a task can't be cancelled.
    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        after(unit.toNanos(delay), task);
        return null;
    }

    void after(long delayNanos, Runnable task) {
        tasks.add(new Task(nanos + delayNanos, scheduled++, task));
    }

    void runFor(long durationNanos) {
        long endNanos = nanos + durationNanos;
        while (!tasks.isEmpty() && tasks.element().nanos <= endNanos) {
            Task next = tasks.remove();
            nanos = next.nanos;
            next.action.run();
        }
        nanos = endNanos;
    }
}
