package io.leme.store.server;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the recurring tasks of a member on its timer thread, until the member closes.
public final class PeriodicTasks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);

    private static final Duration STEP = Duration.ofMillis(100);

    private final ScheduledExecutorService timers;
    private final Map<Duration, List<Runnable>> byPeriod = new ConcurrentHashMap<>();
    private volatile UnaryOperator<Duration> pace = UnaryOperator.identity();
    private volatile boolean closed;

    public PeriodicTasks(ScheduledExecutorService timers) {
        this.timers = timers;
    }

    /// From now on `actual` turns each usual period into the time until the next run.
    public void paceBy(UnaryOperator<Duration> actual) {
        pace = actual;
    }

    /// Runs `task` again and again, about once in `period`. Missed runs are not made up for.
    public void schedule(Duration period, Runnable task) {
        byPeriod.computeIfAbsent(period, this::start).add(task);
    }

    private List<Runnable> start(Duration period) {
        List<Runnable> tasks = new CopyOnWriteArrayList<>();
        repeat(period, tasks);
        return tasks;
    }

    private void repeat(Duration period, List<Runnable> tasks) {
        submitAfter(
                pause(System.nanoTime(), pace.apply(period)),
                () -> {
                    tasks.forEach(this::run);
                    repeat(period, tasks);
                });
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
