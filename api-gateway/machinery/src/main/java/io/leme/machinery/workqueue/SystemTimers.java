package io.leme.machinery.workqueue;

import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.clock.Timers;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Timers that use `System.nanoTime`, so that a change of the time of day does not move them.
final class SystemTimers implements Timers {
    private final ScheduledThreadPoolExecutor executor;

    private record Scheduled(MonotonicTime due, Future<?> action) implements Timer {
        @Override
        public void cancel() {
            action.cancel(false);
        }
    }

    SystemTimers(String name) {
        executor = new ScheduledThreadPoolExecutor(1, Thread.ofVirtual().name(name).factory());
        executor.setRemoveOnCancelPolicy(true);
    }

    @Override
    public MonotonicTime now() {
        return MonotonicTime.ofNanos(System.nanoTime());
    }

    @Override
    public Timer schedule(MonotonicTime due, Runnable action) {
        long nanos = now().until(due).toNanos();
        return new Scheduled(due, executor.schedule(action, nanos, TimeUnit.NANOSECONDS));
    }

    void close() {
        executor.shutdownNow();
    }
}
