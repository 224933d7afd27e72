package io.leme.common.cli;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// All commands of `leme`, grouped by task.
public final class CommandTree {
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

    private static final String VARIABLES =
            """
            Environment variables:
            LEME_JAVA_OPTS        Additional JVM options
            LEME_LOG_LEVEL=DEBUG  Log in more detail
            LEME_AOT=off          Do not use the AOT cache, which speeds up the start
            JAVA_HOME             In a checkout: the first place to look for a JDK 25
            LEME_FETCH_JDK=off    In a checkout: never download a JDK
            """;

    static final List<Task> TASKS =
            List.of(
                    new Task(
                            "Run a cluster",
                            List.of(
                                    GatewayCommands.UP,
                                    GatewayCommands.ENV,
                                    StoreCommands.STORE,
                                    GatewayCommands.GATEWAY)),
                    new Task("Inspect a cluster and undo changes", ClientCommands.INSPECTING),
                    new Task(
                            "Back up, migrate and measure",
                            List.of(
                                    StoreCommands.SNAPSHOT,
                                    StoreCommands.IMPORT,
                                    StoreCommands.PROMOTE,
                                    BenchCommands.BENCH)),
                    new Task(
                            "Machines, credentials and keys",
                            Stream.concat(
                                            AdminCommands.ALL.stream(),
                                            ClientCommands.ON_KEYS.stream())
                                    .toList()),
                    new Task("Other commands", List.of(COMPLETION, VERSION, HELP)),
                    new Task("In this checkout", CheckoutCommands.ALL));

    /// All commands, as in a checkout.
    public static final CommandSpec ROOT = root(_ -> true);

    public static final CommandSpec RELEASE = root(each -> !CheckoutCommands.ALL.contains(each));

    /// The commands of `kubectl leme`.
    public static final CommandSpec PLUGIN =
            root(each ->
                    ClientCommands.ALL.contains(each) || List.of(VERSION, HELP).contains(each));

    record Task(String title, List<CommandSpec> commands) {
        /// Whether the short help lists only the names of its commands.
        boolean isMinor() {
            return commands.contains(HELP)
                    || commands.containsAll(AdminCommands.ALL)
                    || commands.equals(CheckoutCommands.ALL);
        }
    }

    private CommandTree() {}

    private static CommandSpec root(Predicate<CommandSpec> included) {
        return new CommandSpec(
                "",
                "Leme is an etcd-compatible store and a Kubernetes API server.",
                VARIABLES,
                TASKS.stream().flatMap(task -> task.commands().stream()).filter(included).toList());
    }
}
