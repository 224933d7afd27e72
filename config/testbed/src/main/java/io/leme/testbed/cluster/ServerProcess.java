package io.leme.testbed.cluster;

import io.leme.testbed.load.Polling;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A child process and its log file.
public record ServerProcess(Process process, Path log) implements AutoCloseable {
    /// Long enough for a busy machine. An exit is detected at once.
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);

    private static final int STOP_SECONDS = 10;
    private static final int LOG_TAIL_LINES = 20;

    /// Starts a command, and appends its standard output and error output to `log`.
    public static ServerProcess start(List<String> command, Path log) throws IOException {
        return start(new ProcessBuilder(command), log);
    }

    public static ServerProcess start(ProcessBuilder command, Path log) throws IOException {
        command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        return new ServerProcess(command.start(), log);
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public void awaitExit(Duration longest) throws InterruptedException {
        var _ = process.waitFor(longest);
    }

    public long pid() {
        return process.pid();
    }

    /// @param name of the server, for the error
    /// @throws IOException with the end of the log, if the process exits first or takes minutes
    public void awaitReady(String name, Duration interval, Polling.Condition<IOException> ready)
            throws IOException, InterruptedException {
        if (!Polling.until(READY_TIMEOUT, interval, () -> !isAlive() || ready.holds())
                || !isAlive()) {
            throw new IOException(name + " did not get ready:\n" + logTail());
        }
    }

    /// Has a character for each byte, because a killed process may leave half a one.
    public String logText() {
        try {
            return Files.readString(log, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "(its log cannot be read: " + e.getMessage() + ")";
        }
    }

    public String logTail() {
        List<String> lines = logText().lines().toList();
        return String.join(
                "\n", lines.subList(Math.max(0, lines.size() - LOG_TAIL_LINES), lines.size()));
    }

    public void requestStop() {
        process.destroy();
    }

    /// Stops all threads of the process with SIGSTOP.
    public void pause() throws IOException {
        signal("STOP");
    }

    public void resume() throws IOException {
        signal("CONT");
    }

    /// By the shell's own `kill`, because small systems have no such program.
    private void signal(String name) throws IOException {
        try {
            SystemCommand.run("sh", "-c", "kill -" + name + " " + pid());
        } catch (IOException failure) {
            if (isAlive()) {
                throw failure;
            }
        }
    }

    /// Ends the process with SIGKILL, as a crash would, and waits until it has exited.
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                kill();
            }
        } catch (InterruptedException e) {
            kill();
            Thread.currentThread().interrupt();
        }
    }
}
