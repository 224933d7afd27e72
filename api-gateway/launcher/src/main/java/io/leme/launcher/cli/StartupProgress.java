package io.leme.launcher.cli;

import io.leme.common.process.SystemdNotifier;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.PrintStream;
import java.time.Duration;

/// Reports the current stage of a slow start to the operator, every two seconds. A quick start
/// prints nothing. The service manager gets each stage at once.
///
/// Threads: the starting thread sets the stage, a timer thread prints it.
final class StartupProgress implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(2);

    private final PrintStream out;
    private final SystemdNotifier systemd;
    private final long startNanos;
    private final PeriodicTask timer;
    private volatile String stage;

    StartupProgress(PrintStream out, SystemdNotifier systemd, String stage) {
        this.out = out;
        this.systemd = systemd;
        this.stage = stage;
        systemd.status(stage);
        this.startNanos = System.nanoTime();
        this.timer = PeriodicTask.start("progress", PERIOD, this::print);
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
        timer.close();
    }

    private void print() {
        out.println(stage + " (" + elapsed().toSeconds() + " s) ...");
    }
}
