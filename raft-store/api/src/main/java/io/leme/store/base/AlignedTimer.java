package io.leme.store.base;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Repeats tasks at instants that are multiples of [#STEP], so that all tasks of an executor that
/// are due wake its thread once.
public final class AlignedTimer {
    static final Duration STEP = Duration.ofMillis(100);

    private AlignedTimer() {}

    /// Runs `task` until it throws or `timers` is shut down. The pause between two runs is
    /// `period`, or shorter by less than a step. Missed runs are not made up for.
    public static void repeat(
            ScheduledExecutorService timers, Ticker ticker, Duration period, Runnable task) {
        Runnable run =
                () -> {
                    task.run();
                    repeat(timers, ticker, period, task);
                };
        var _ = timers.schedule(run, pauseNanos(ticker.nanos(), period), TimeUnit.NANOSECONDS);
    }

    static long pauseNanos(long nowNanos, Duration period) {
        long nanos = period.toNanos();
        return nanos - Math.floorMod(nowNanos + nanos, Math.min(nanos, STEP.toNanos()));
    }
}
