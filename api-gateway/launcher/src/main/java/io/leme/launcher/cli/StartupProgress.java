package io.leme.launcher.cli;

import io.leme.common.process.SystemdNotifier;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Reports the current stage of a slow start to the operator, every two seconds. A quick start
/// prints nothing. The service manager gets each stage at once.
///
/// Threads: the starting thread sets the stage, a timer thread prints it.
final class StartupProgress implements AutoCloseable {
    private static final long PERIOD_SECONDS = 2;

    private final PrintStream out;
    private final SystemdNotifier systemd;
    private final long startNanos;
    private final ScheduledExecutorService timer;
    private volatile String stage;

    StartupProgress(PrintStream out, SystemdNotifier systemd, String stage) {
        this.out = out;
        this.systemd = systemd;
        this.stage = stage;
        systemd.status(stage);
        this.startNanos = System.nanoTime();
        this.timer =
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("progress").factory());
        var _ =
                timer.scheduleAtFixedRate(
                        this::print, PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    }

    /// Sets the current stage.
    void stage(String next) {
        stage = next;
        systemd.status(next);
    }

    /// Time since the start.
    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - startNanos);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }

    private void print() {
        out.println(stage + " (" + elapsed().toSeconds() + " s) ...");
    }
}
