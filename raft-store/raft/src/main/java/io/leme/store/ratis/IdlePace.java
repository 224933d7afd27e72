package io.leme.store.ratis;

import io.leme.store.base.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Delays the periodic tasks of an idle member that is alone, because their wake-ups are nearly all
/// that it costs. The next write runs them at once. Members with peers keep their pace, which is
/// that of heartbeats and elections.
///
/// Threads: any.
public final class IdlePace {
    static final Duration IDLE_AFTER = Duration.ofSeconds(3);
    static final Duration IDLE_PERIOD = Duration.ofSeconds(2);

    private final Ticker ticker;
    private final BooleanSupplier isAtRest;
    private final Map<Runnable, Delayed> delayed = new HashMap<>();
    private long activeNanos;

    private record Delayed(ScheduledExecutorService thread, Future<?> run) {}

    /// @param isAtRest whether the member leads alone, is healthy, and has applied all commits
    public IdlePace(Ticker ticker, BooleanSupplier isAtRest) {
        this.ticker = ticker;
        this.isAtRest = isAtRest;
        activeNanos = ticker.nanos();
    }

    /// The time until the next run of a task that usually pauses for this long.
    public Duration pause(Duration usual) {
        return usual.compareTo(IDLE_PERIOD) < 0 && isIdle() ? IDLE_PERIOD : usual;
    }

    public synchronized boolean isIdle() {
        return ticker.nanos() - activeNanos >= IDLE_AFTER.toNanos() && isAtRest.getAsBoolean();
    }

    /// Runs a task once, after the [#pause], which it returns.
    ///
    /// @param task must not be waiting for a run already
    public synchronized Duration schedule(
            ScheduledExecutorService thread, Duration usual, Runnable task) {
        Duration pause = pause(usual);
        boolean isDelayed = !pause.equals(usual);
        Runnable due = isDelayed ? () -> runUnlessWoken(task) : task;
        Future<?> run = thread.schedule(due, pause.toNanos(), TimeUnit.NANOSECONDS);
        if (isDelayed) {
            delayed.put(task, new Delayed(thread, run));
        }
        return pause;
    }

    /// The map decides who runs a task, because cancelling also succeeds while the task runs.
    private void runUnlessWoken(Runnable task) {
        synchronized (this) {
            if (delayed.remove(task) == null) {
                return;
            }
        }
        task.run();
    }

    /// Called for each applied entry.
    public synchronized void wake() {
        activeNanos = ticker.nanos();
        try {
            delayed.forEach((task, later) -> {
                later.run.cancel(false);
                later.thread.execute(task);
            });
        } catch (RejectedExecutionException _) {
            // The member is closing.
        }
        delayed.clear();
    }
}
