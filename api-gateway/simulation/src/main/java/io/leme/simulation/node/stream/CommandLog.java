package io.leme.simulation.node.stream;

import io.leme.simulation.node.stream.shell.ShellClock;
import io.leme.simulation.node.stream.shell.SimulatedShell;
import io.leme.simulation.node.stream.shell.Stdio;
import io.leme.simulation.node.stream.shell.WrittenFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// The output of a container's own command in the simulated shell. The command runs at once, on
/// files of its own, and `sleep` only moves the time of the later lines. Its errors are left out,
/// because most would say that a program of the image is missing.
final class CommandLog extends OutputStream implements ShellClock {
    private static final int MAX_COMMANDS = 200;
    private static final int MAX_FILE_BYTES = 256 * 1024;
    private static final int MAX_BYTES = 64 * 1024;
    private static final int MAX_LINES = 1000;

    private final List<LogLine> lines = new ArrayList<>();
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private Instant now;
    private int commands;
    private int bytes;

    private CommandLog(Instant started) {
        this.now = started;
    }

    /// Empty if the container has no command, or one that prints nothing or waits for its input.
    static List<LogLine> of(PodContainer container, Instant started) {
        if (container.command().isEmpty() || container.waitsForInput()) {
            return List.of();
        }
        var log = new CommandLog(started);
        var stdio =
                new Stdio(
                        InputStream.nullInputStream(), log, OutputStream.nullOutputStream(), false);
        try {
            var machine =
                    ContainerEnvironment.forShell(container, new WrittenFiles(MAX_FILE_BYTES), log);
            int _ =
                    SimulatedShell.exec(
                            machine, ContainerEnvironment.expandedCommand(container), stdio);
        } catch (IOException _) {
            // The log is full.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (log.line.size() > 0) {
            log.endLine();
        }
        return log.lines;
    }

    @Override
    public void write(int value) throws IOException {
        if (++bytes > MAX_BYTES || lines.size() == MAX_LINES) {
            throw new IOException("the log is full");
        }
        if (value == '\n') {
            endLine();
        } else {
            line.write(value);
        }
    }

    private void endLine() {
        lines.add(new LogLine(now, line.toString(StandardCharsets.UTF_8)));
        line.reset();
    }

    @Override
    public Instant now() {
        return now;
    }

    @Override
    public boolean isRunning() {
        return ++commands <= MAX_COMMANDS;
    }

    @Override
    public void sleep(Duration time) {
        now = now.plus(time);
    }
}
