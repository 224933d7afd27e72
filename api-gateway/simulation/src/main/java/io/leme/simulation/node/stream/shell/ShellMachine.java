package io.leme.simulation.node.stream.shell;

import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// The container in which a shell runs.
///
/// @param environment changed by the shell
/// @param answers maps a command, its words joined by spaces, to the output that replaces its run
public record ShellMachine(
        String hostname,
        Map<String, String> environment,
        String workingDirectory,
        ContainerFiles files,
        Function<String, Optional<Output>> answers,
        ShellClock clock) {
    /// The output and the exit code of a command.
    public record Output(String stdout, String stderr, int exitCode) {}
}
