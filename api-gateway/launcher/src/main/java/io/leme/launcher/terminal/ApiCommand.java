package io.leme.launcher.terminal;

import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.ClusterOptions;
import io.leme.launcher.terminal.text.Terminal;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// A command that talks to the server of a kubeconfig. picocli fills its fields.
abstract class ApiCommand {
    @Mixin private ClusterOptions cluster = new ClusterOptions();

    @Spec private CommandSpec spec = CommandSpec.create();

    @SuppressWarnings("UnusedVariable")
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Print this text.")
    private boolean help;

    /// @throws TerminalFailure to end with its message
    abstract void run(Terminal terminal, ClusterConnection api) throws InterruptedException;

    /// @param name of the command, such as `log`
    void connectAndRun(Terminal terminal, String name) throws InterruptedException {
        try (ClusterConnection api = cluster.connect(terminal, "leme-" + name)) {
            run(terminal, api);
        }
    }

    /// A mistake in the command line, which ends the command with exit code 2.
    final ParameterException usageError(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
