package io.leme.launcher.terminal;

import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Terminal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// A user's command that shares the streams of this process.
record ChildProcess(Process process) implements AutoCloseable {
    private static final long GRACE_SECONDS = 5;

    /// After this prefix, the script `leme` keeps the variables that it changes for the JVM.
    private static final String OF_CALLER = "LEME_CALLER_";

    /// @throws TerminalFailure if it can't be started
    static ChildProcess start(
            List<String> command, Map<String, String> variables, Terminal terminal) {
        var builder =
                new ProcessBuilder(command).directory(terminal.directory().toFile()).inheritIO();
        Map<String, String> environment = builder.environment();
        terminal.environment()
                .forEach((name, value) -> {
                    if (name.startsWith(OF_CALLER)) {
                        environment.remove(name);
                        environment.compute(
                                name.substring(OF_CALLER.length()),
                                (_, _) -> value.isEmpty() ? null : value);
                    }
                });
        environment.putAll(variables);
        try {
            return new ChildProcess(builder.start());
        } catch (IOException e) {
            throw new TerminalFailure(String.valueOf(e.getMessage()));
        }
    }

    /// Ends the command and its descendants, with SIGKILL if SIGTERM does not suffice.
    @Override
    public void close() {
        List<ProcessHandle> running = withDescendants(process.toHandle()).toList();
        running.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(
                        running.stream()
                                .map(ProcessHandle::onExit)
                                .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, GRACE_SECONDS, TimeUnit.SECONDS)
                .join();
        running.stream()
                .flatMap(ChildProcess::withDescendants)
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
    }

    private static Stream<ProcessHandle> withDescendants(ProcessHandle root) {
        return root.isAlive() ? Stream.concat(Stream.of(root), root.descendants()) : Stream.empty();
    }
}
