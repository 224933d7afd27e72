package io.leme.launcher.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.machinery.workqueue.ExponentialBackoff;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One `leme store` process, which is started again when it ends. Its standard input is a pipe from
/// this process, so it ends with this one, also after SIGKILL.
final class MemberProcess {
    private static final Logger LOG = LoggerFactory.getLogger(MemberProcess.class);
    private static final ExponentialBackoff PAUSES =
            new ExponentialBackoff(Duration.ofSeconds(5), Duration.ofSeconds(80));
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final long MAX_LOG_BYTES = 16 << 20;

    private final String name;
    private final Path log;
    private final Path pidFile;
    private final ProcessBuilder command;
    private final CompletableFuture<Optional<String>> firstStart = new CompletableFuture<>();
    private Optional<Process> process = Optional.empty();
    private volatile boolean stopping;
    private int failures;

    MemberProcess(String name, Path folder, List<String> flags) {
        this.name = name;
        this.log = folder.resolve(name + ".log");
        this.pidFile = folder.resolve(name + ".pid");
        Path launcher = Path.of(System.getenv().getOrDefault("LEME_COMMAND", "leme"));
        // Ctrl-C reaches all processes of a terminal, but the gateway has to stop first.
        // The script may build, for which it needs the caller's umask and not that of the data.
        String umask = System.getProperty("leme.umask", "022");
        command =
                new ProcessBuilder(
                                "bash",
                                "-c",
                                "umask " + umask + "; trap '' INT; exec bash \"$@\"",
                                "bash",
                                launcher.toAbsolutePath().toString(),
                                "store",
                                "--exit-on-stdin-close")
                        .redirectErrorStream(true);
        command.command().addAll(flags);
        command.environment().keySet().removeIf(each -> each.matches("(ETCD|NOTIFY|WATCHDOG)_.*"));
    }

    /// Completes when the process of a killed `leme up` has ended, or has had the time for it.
    static CompletableFuture<?> endOfOrphan(String name, Path folder) {
        try {
            long pid = Long.parseLong(Files.readString(folder.resolve(name + ".pid")).strip());
            ProcessHandle orphan =
                    ProcessHandle.of(pid)
                            .filter(each -> each.info().command().orElse("").endsWith("java"))
                            .orElseThrow();
            return orphan.onExit()
                    .completeOnTimeout(orphan, STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (IOException | NumberFormatException | NoSuchElementException _) {
            return CompletableFuture.allOf();
        }
    }

    void start() {
        Thread.ofPlatform().daemon().name("member-" + name).start(this::supervise);
    }

    /// Completes when the member serves for the first time, or else with why it has ended.
    CompletableFuture<Optional<String>> firstStart() {
        return firstStart;
    }

    private void supervise() {
        try {
            while (!stopping) {
                String end = runOnce();
                Duration pause = PAUSES.after(++failures);
                if (!stopping) {
                    LOG.warn("Member {} {}; it starts again in {} s", name, end, pause.toSeconds());
                }
                firstStart.complete(Optional.of("member " + name + " " + end));
                Thread.sleep(pause);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns how the process has ended.
    private String runOnce() throws InterruptedException {
        try {
            Process running = launch();
            String last = "";
            try (BufferedReader output = running.inputReader(UTF_8)) {
                for (String line = output.readLine(); line != null; line = output.readLine()) {
                    last = line;
                    record(line);
                }
            }
            int code = running.waitFor();
            Files.deleteIfExists(pidFile);
            return code > 128
                    ? "was killed by signal " + (code - 128)
                    : "has exited with code %d (%s)".formatted(code, last);
        } catch (IOException e) {
            kill();
            return "can't run (" + e.getMessage() + ")";
        }
    }

    private synchronized Process launch() throws IOException {
        if (stopping) {
            throw new IOException("it is being stopped");
        }
        Process started = command.start();
        process = Optional.of(started);
        Files.writeString(pidFile, started.pid() + "\n");
        return started;
    }

    private void record(String line) {
        if (line.endsWith("ready to serve client requests")) {
            failures = 0;
            if (!firstStart.complete(Optional.empty())) {
                LOG.info("Member {} serves again", name);
            }
        }
        try {
            if (log.toFile().length() > MAX_LOG_BYTES) {
                Files.move(
                        log, log.resolveSibling(name + ".log.1"), StandardCopyOption.ATOMIC_MOVE);
            }
            Files.writeString(
                    log, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException _) {
            LOG.info("{}: {}", name, line);
        }
    }

    /// Completes when the process has ended.
    synchronized CompletableFuture<?> stop() {
        stopping = true;
        process.map(Process::toHandle).ifPresent(ProcessHandle::destroy);
        CompletableFuture.delayedExecutor(STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .execute(this::kill);
        return CompletableFuture.allOf(
                        process.map(Process::onExit).stream().toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> pidFile.toFile().delete());
    }

    private synchronized void kill() {
        process.ifPresent(Process::destroyForcibly);
    }
}
