package io.leme.store.server;

import io.leme.store.base.Ticker;
import io.leme.store.ratis.IdlePace;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the recurring tasks of a member on its timer thread, until the member closes.
public final class PeriodicTasks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);

    private static final Duration STEP = Duration.ofMillis(100);

    private final ScheduledExecutorService timers;
    private final Map<Duration, Repetition> byPeriod = new ConcurrentHashMap<>();
    private volatile IdlePace pace = new IdlePace(Ticker.SYSTEM, STEP, () -> false, () -> false);
    private volatile BooleanSupplier mayIdle = () -> false;
    private volatile boolean closed;

    public PeriodicTasks(ScheduledExecutorService timers) {
        this.timers = timers;
    }

    /// From now on the pace of the member may delay the tasks, while `condition` holds.
    public void followPace(IdlePace ofMember, BooleanSupplier condition) {
        pace = ofMember;
        mayIdle = condition;
    }

    /// Whether the next runs are delayed.
    public boolean isIdle() {
        return pace.isIdle() && mayIdle.getAsBoolean();
    }

    /// Runs `task` again and again, about once in `period`. Missed runs are not made up for.
    public void schedule(Duration period, Runnable task) {
        byPeriod.computeIfAbsent(period, _ -> new Repetition(period, true).next()).tasks.add(task);
    }

    /// As [#schedule], for a task that keeps its period on an idle member.
    public void scheduleSteadily(Duration period, Runnable task) {
        new Repetition(period, false).next().tasks.add(task);
    }

    private final class Repetition implements Runnable {
        private final List<Runnable> tasks = new CopyOnWriteArrayList<>();
        private final Duration period;
        private final boolean paced;

        Repetition(Duration period, boolean paced) {
            this.period = period;
            this.paced = paced;
        }

        @Override
        public void run() {
            tasks.forEach(PeriodicTasks.this::run);
            if (!closed) {
                var _ = next();
            }
        }

        Repetition next() {
            Duration pause = pause(System.nanoTime(), period);
            if (paced && isIdle()) {
                var _ = pace.schedule(timers, pause, this);
            } else {
                submitAfter(pause, this);
            }
            return this;
        }
    }

    /// Ends each pause at a multiple of [#STEP], so that all tasks that are due wake the thread
    /// once.
    static Duration pause(long nowNanos, Duration period) {
        long nanos = period.toNanos();
        return period.minusNanos(Math.floorMod(nowNanos + nanos, Math.min(nanos, STEP.toNanos())));
    }

    /// Runs `task` once, as soon as possible. While the member closes it is dropped.
    public void submit(Runnable task) {
        submitAfter(Duration.ZERO, task);
    }

    /// As [#submit], after a delay.
    public void submitAfter(Duration delay, Runnable task) {
        try {
            var _ = timers.schedule(() -> run(task), delay.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException closing) {
            LOG.debug("closing: a task is dropped");
        }
    }

    // An exception must not end the later runs.
    @SuppressWarnings("IllegalCatch")
    private void run(Runnable task) {
        if (closed) {
            return;
        }
        try {
            task.run();
        } catch (RuntimeException failure) {
            if (closed) {
                LOG.debug("closing: a periodic task failed", failure);
            } else {
                LOG.error("a periodic task failed", failure);
            }
        }
    }

    /// Starts no further runs; a running one may end.
    @Override
    public void close() {
        closed = true;
    }
}
