package io.leme.testbed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Finds and runs short programs of the system.
public final class SystemCommand {
    private static final int OUTPUT_SECONDS = 30;

    private SystemCommand() {}

    /// Runs a command to its end, also on an interrupted thread, which has to clean up.
    ///
    /// @throws IOException with the command's output, if it has failed
    public static void run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + output.strip());
        }
    }

    /// The output of a command, which is killed after 30 s; empty if it cannot be started.
    public static String output(String... command) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            CompletableFuture.delayedExecutor(OUTPUT_SECONDS, TimeUnit.SECONDS)
                    .execute(process.toHandle()::destroyForcibly);
            return new String(process.getInputStream().readAllBytes(), UTF_8);
        } catch (IOException _) {
            return "";
        }
    }

    /// Whether a program is on the `PATH`.
    public static boolean exists(String program) {
        return find(System.getenv().getOrDefault("PATH", ""), program).isPresent();
    }

    /// @param path directories with colons between them
    public static Optional<Path> find(String path, String program) {
        return Stream.of(path.split(":", -1))
                .map(folder -> Path.of(folder, program).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
    }
}
