package io.leme.store.server;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the recurring tasks of a member on its timer thread, until the member closes.
public final class PeriodicTasks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTasks.class);

    private final ScheduledExecutorService timers;
    private volatile boolean closed;

    public PeriodicTasks(ScheduledExecutorService timers) {
        this.timers = timers;
    }

    /// Runs `task` again and again, with a pause of `period` between two runs.
    public void schedule(Duration period, Runnable task) {
        var _ =
                timers.scheduleWithFixedDelay(
                        () -> run(task),
                        period.toMillis(),
                        period.toMillis(),
                        TimeUnit.MILLISECONDS);
    }

    /// Runs `task` once, as soon as possible. While the member closes it is dropped.
    public void submit(Runnable task) {
        try {
            timers.execute(() -> run(task));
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
