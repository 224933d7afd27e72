package io.leme.machinery.workqueue;

import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Runs a task periodically on its own thread. After a failed run the next one follows as
/// scheduled. A failure is logged unless the run before has failed in the same way, or the store is
/// away, which its watches report.
public final class PeriodicTask implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeriodicTask.class);

    private final ScheduledExecutorService timer;
    private final WorkGate gate = WorkGate.OF_CONTROLLERS.orElse(WorkGate.NONE);

    private String lastFailure = "";

    private PeriodicTask(String name) {
        timer =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name(name).factory());
    }

    /// The work of one run.
    @FunctionalInterface
    public interface Task {
        void run() throws IOException;
    }

    /// @param name thread name, also used in the log
    /// @param pause delay before each run, including the first
    public static PeriodicTask start(String name, Duration pause, Task task) {
        var started = new PeriodicTask(name);
        long millis = pause.toMillis();
        var _ =
                started.timer.scheduleWithFixedDelay(
                        () -> started.attempt(name, task), millis, millis, TimeUnit.MILLISECONDS);
        return started;
    }

    private void attempt(String name, Task task) {
        try {
            gate.pass(() -> {
                task.run();
                return true;
            });
            lastFailure = "";
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (IOException | RuntimeException e) {
            if (!timer.isShutdown() && !lastFailure.equals(e.toString())) {
                lastFailure = e.toString();
                boolean outage =
                        e instanceof ApiException api && api.is(StatusReason.SERVER_TIMEOUT);
                LOG.atLevel(outage ? Level.DEBUG : Level.WARN)
                        .log("{} failed and will be retried: {}", name, e.toString());
                LOG.debug("The failure of {}:", name, e);
            }
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
