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

/// Delays the periodic tasks and the heartbeats of an idle member, because their wake-ups are
/// nearly all that it costs. Delayed tasks are due together, and the next write runs them at once.
///
/// Threads: any.
public final class IdlePace {
    static final Duration IDLE_AFTER = Duration.ofSeconds(3);
    static final Duration PERIOD_ALONE = Duration.ofSeconds(2);

    private final Ticker ticker;
    private final Duration periodWithPeers;
    private final BooleanSupplier isAtRest;
    private final BooleanSupplier leadsAlone;
    private final Map<Runnable, Delayed> delayed = new HashMap<>();
    private volatile long activeNanos;

    private record Delayed(ScheduledExecutorService thread, Future<?> run) {}

    /// @param periodWithPeers must be well below the election timeout
    /// @param isAtRest whether the member has a leader, is healthy, and has applied all commits
    public IdlePace(
            Ticker ticker,
            Duration periodWithPeers,
            BooleanSupplier isAtRest,
            BooleanSupplier leadsAlone) {
        this.ticker = ticker;
        this.periodWithPeers = periodWithPeers;
        this.isAtRest = isAtRest;
        this.leadsAlone = leadsAlone;
        activeNanos = ticker.nanos();
    }

    /// The time until the next run of a task that usually pauses for this long. The first pause of
    /// an idle member may be shorter.
    public Duration pause(Duration usual) {
        return isIdle()
                ? untilNext(leadsAlone.getAsBoolean() ? PERIOD_ALONE : periodWithPeers, usual)
                : usual;
    }

    /// As [#pause], but never that of a member alone, because it may be adding its first peer.
    public Duration pauseOfHeartbeats(Duration usual) {
        return isIdle() ? untilNext(periodWithPeers, usual) : usual;
    }

    /// Ends at a multiple of the period, so that all threads wake at the same time.
    private Duration untilNext(Duration period, Duration usual) {
        return usual.compareTo(period) < 0
                ? period.minusNanos(Math.floorMod(ticker.nanos(), period.toNanos()))
                : usual;
    }

    public boolean isIdle() {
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
