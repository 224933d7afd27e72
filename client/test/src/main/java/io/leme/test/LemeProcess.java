package io.leme.test;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// A server process that ends with this JVM, also if that is killed: its standard input is a pipe
/// from this JVM, and it stops when the pipe closes.
final class LemeProcess implements AutoCloseable {
    /// The first start from a checkout builds it.
    private static final Duration START_LIMIT = Duration.ofMinutes(10);

    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);
    private static final int SHOWN_LINES = 40;

    /// Begins the messages of the launcher.
    private static final String LAUNCHER = "leme: ";

    private final String command;
    private final Process process;
    private final ProcessLog log = new ProcessLog();

    private LemeProcess(String command, Process process) {
        this.command = command;
        this.process = process;
    }

    /// Starts a command of the launcher.
    static LemeProcess start(LemeCommand command, List<String> arguments) {
        ProcessBuilder builder = command.process(arguments);
        try {
            LemeProcess started =
                    new LemeProcess(String.join(" ", builder.command()), builder.start());
            Thread reader = new Thread(started::readLog, "leme-log");
            reader.setDaemon(true);
            reader.start();
            return started;
        } catch (IOException e) {
            throw new IllegalStateException(
                    command.launcher() + " can't be started: " + e.getMessage(), e);
        }
    }

    ProcessLog log() {
        return log;
    }

    /// Returns when the server has written a line with this text.
    ///
    /// @throws IllegalStateException if it does not; the message has the end of the log
    void await(String text) {
        try {
            if (log.await(text, START_LIMIT)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        close();
        throw new IllegalStateException(
                "Leme did not start. To try it in a shell: %s\nThe end of its log:\n%s"
                        .formatted(command, log.last(SHOWN_LINES)));
    }

    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            if (process.waitFor(STOP_LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (IOException e) {
            // It has ended already, or will be killed.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        process.destroyForcibly();
    }

    private void readLog() {
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                log.add(line);
                // A build takes minutes, and whoever waits for the test wants to know why.
                if (line.startsWith(LAUNCHER)) {
                    System.err.println(line);
                }
            }
        } catch (IOException e) {
            log.add("The log can't be read: " + e);
        } finally {
            log.end();
        }
    }
}
