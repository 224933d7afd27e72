package io.leme.store.base;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Runs a task later, or not at all when this member is closing.
@FunctionalInterface
public interface DelayedExecutor {
    /// Drops its tasks once the executor is shut down.
    static DelayedExecutor on(ScheduledExecutorService executor) {
        return (delay, task) -> {
            try {
                var _ = executor.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
            } catch (RejectedExecutionException closing) {
                // Callers have failed or will.
            }
        };
    }

    void after(Duration delay, Runnable task);
}
