package io.leme.store.consensus.groupcommit;

import io.leme.store.base.DelayedExecutor;
import java.time.Duration;

/// Runs a retry at a given time, and sets no alarm while one is pending that comes no later.
///
/// Guarded by the owner's lock, which the alarm doesn't take: it allows the next alarm, and then
/// runs the retry.
final class RetryAlarm {
    private static final long NEVER = Long.MIN_VALUE;

    private final DelayedExecutor timer;
    private final Runnable retry;
    private volatile long pendingNanos = NEVER;

    RetryAlarm(DelayedExecutor timer, Runnable retry) {
        this.timer = timer;
        this.retry = retry;
    }

    /// Makes the retry run at `dueNanos` or before.
    void set(long nowNanos, long dueNanos) {
        long pending = pendingNanos;
        if (pending == NEVER || pending - dueNanos > 0) {
            pendingNanos = dueNanos;
            timer.after(Duration.ofNanos(dueNanos - nowNanos), this::ring);
        }
    }

    private void ring() {
        pendingNanos = NEVER;
        retry.run();
    }
}
