package io.leme.simulation.node.stream.shell;

import java.time.Duration;
import java.time.Instant;

/// The time and the lifetime of the container in which a shell runs.
public interface ShellClock {
    Instant now();

    /// Checked before each command.
    boolean isRunning();

    /// Returns early if the container ends.
    void sleep(Duration time) throws InterruptedException;
}
