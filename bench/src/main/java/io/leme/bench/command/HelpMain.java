package io.leme.bench.command;

import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.CommandTree;
import io.leme.common.cli.CommandTree.Task;
import io.leme.common.cli.StoreCommands;
import io.leme.launcher.command.AdminCommands;
import io.leme.launcher.command.BackupCommands;
import io.leme.launcher.command.ClientCommands;
import io.leme.launcher.command.GatewayCommands;
import io.leme.launcher.command.SettingsCommands;
import java.util.List;
import java.util.stream.Stream;

/// Prints the help, the completion scripts and the answers to mistyped commands of a release.
public final class HelpMain {
    private static final CommandSpec VERSION =
            new CommandSpec(
                    "version",
                    "Print the version",
                    """
                    $ leme version
                    """);

    private static final CommandSpec HELP =
            new CommandSpec(
                    "help [COMMAND...]",
                    "Show the help of a command",
                    """
                    $ leme help snapshot restore
                    """);

    private static final CommandSpec COMPLETION =
            new CommandSpec(
                    "completion {bash|zsh|fish}",
                    "Print a completion script for bash, zsh or fish",
                    """
                    $ eval "$(leme completion bash)"
                    $ leme completion zsh > "${fpath[1]}/_leme"
                    $ leme completion fish > ~/.config/fish/completions/leme.fish
                    """);

    private static final Task INSPECTING =
            new Task("Use keys, inspect a cluster and undo changes", false, ClientCommands.ALL);
    private static final String OTHER = "Others";

    public static final CommandTree RELEASE =
            new CommandTree(
                    "leme",
                    List.of(
                            new Task(
                                    "Run a cluster",
                                    false,
                                    List.of(
                                            GatewayCommands.UP,
                                            GatewayCommands.ENV,
                                            StoreCommands.STORE,
                                            GatewayCommands.GATEWAY)),
                            INSPECTING,
                            new Task(
                                    "Back up and restore",
                                    false,
                                    List.of(BackupCommands.BACKUP, BackupCommands.RESTORE)),
                            new Task(
                                    "Snapshots, migration and benchmarks",
                                    true,
                                    List.of(
                                            StoreCommands.SNAPSHOT,
                                            StoreCommands.IMPORT,
                                            StoreCommands.PROMOTE,
                                            BenchCommands.BENCH)),
                            new Task(
                                    OTHER,
                                    true,
                                    Stream.concat(
                                                    Stream.concat(
                                                            AdminCommands.ALL.stream(),
                                                            SettingsCommands.ALL.stream()),
                                                    Stream.of(COMPLETION, VERSION, HELP))
                                            .toList())));

    public static final CommandTree PLUGIN =
            new CommandTree(
                    "kubectl leme",
                    List.of(INSPECTING, new Task(OTHER, true, List.of(VERSION, HELP))));

    private HelpMain() {}

    public static void main(String[] arguments) {
        System.exit(pluginOr(RELEASE).answer(List.of(arguments), System.out, System.err).orElse(0));
    }

    /// Selects the plugin's tree if the script was called by that name.
    public static CommandTree pluginOr(CommandTree tree) {
        return PLUGIN.program().equals(System.getProperty("leme.program")) ? PLUGIN : tree;
    }
}
