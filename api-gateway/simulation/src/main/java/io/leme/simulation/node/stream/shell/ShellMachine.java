package io.leme.simulation.node.stream.shell;

import java.util.Map;
import java.util.Optional;

/// The container in which a shell runs.
public interface ShellMachine {
    /// The output and the exit code of a command.
    record Output(String stdout, String stderr, int exitCode) {}

    String hostname();

    /// A new map.
    Map<String, String> environment();

    String workingDirectory();

    ContainerFiles files();

    /// The answer to a command, which replaces what the shell would do.
    ///
    /// @param commandLine its words, joined by spaces
    Optional<Output> answer(String commandLine);

    ShellClock clock();
}
