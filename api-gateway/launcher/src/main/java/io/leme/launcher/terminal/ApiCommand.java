package io.leme.launcher.terminal;

import io.leme.common.cli.CommandLine;
import io.leme.launcher.terminal.api.ClusterConnection;
import io.leme.launcher.terminal.api.ClusterOptions;
import io.leme.launcher.terminal.text.Terminal;

/// A command that calls the server of a kubeconfig.
abstract class ApiCommand {
    final CommandLine line;
    private boolean wasAnswered;

    ApiCommand(CommandLine line) {
        this.line = line;
    }

    /// @throws TerminalFailure to end with its message
    abstract void run(Terminal terminal, ClusterConnection api) throws InterruptedException;

    void connectAndRun(Terminal terminal) throws InterruptedException {
        try (ClusterConnection api = new ClusterOptions(line).connect(terminal)) {
            try {
                run(terminal, api);
            } finally {
                wasAnswered = api.hasAnswered();
            }
        }
    }

    /// Whether a request of the command has succeeded.
    final boolean wasAnswered() {
        return wasAnswered;
    }
}
