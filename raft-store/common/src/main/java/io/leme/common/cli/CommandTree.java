package io.leme.common.cli;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The commands of a program, grouped by task.
///
/// @param program `leme` or `kubectl leme`
public record CommandTree(String program, List<Task> tasks) {
    private static final String VARIABLES =
            """
            Environment variables:
            LEME_JAVA_OPTS        Additional JVM options
            LEME_LOG_LEVEL=DEBUG  Log in more detail
            LEME_AOT=off          Do not use the AOT cache, which speeds up the start
            JAVA_HOME             In a checkout: the first place to look for a JDK 25
            LEME_FETCH_JDK=off    In a checkout: never download a JDK
            """;

    /// @param isMinor whether the short help lists only the names of its commands
    public record Task(String title, boolean isMinor, List<CommandSpec> commands) {}

    public CommandTree with(Task task) {
        return new CommandTree(program, Stream.concat(tasks.stream(), Stream.of(task)).toList());
    }

    public CommandSpec root() {
        return new CommandSpec(
                "",
                "Leme is an etcd-compatible store and a Kubernetes API server.",
                VARIABLES,
                tasks.stream().flatMap(task -> task.commands().stream()).toList());
    }

    /// Answers what needs only the declarations: help, version, completion and unknown commands.
    ///
    /// @return the exit code; empty if the words name a command that has to be run
    public OptionalInt answer(List<String> typed, PrintStream out, PrintStream err) {
        CommandSpec root = root();
        List<String> words = new ArrayList<>(typed.isEmpty() ? List.of("help") : typed);
        if (words.getFirst().equals("help")) {
            words.removeFirst();
            words.addFirst("--help");
        } else if (words.getFirst().equals("--version")) {
            words.set(0, "version");
        }
        if (words.size() > 1 && words.get(1).startsWith("@")) {
            // The command itself reads this file, which may hold a subcommand.
            words.subList(1, words.size()).clear();
        }
        CommandLine line = CommandLine.parse(root, words);
        try {
            Optional<String> text =
                    line.asksForHelp() && line.command().equals(root)
                            ? Optional.of(CommandHelp.overview(this, line.isGiven("--help-all")))
                            : line.help(program).or(() -> builtIn(line, root));
            text.ifPresent(out::print);
            return text.isPresent() ? OptionalInt.of(0) : OptionalInt.empty();
        } catch (UsageException invalid) {
            err.println(invalid.report(line.name(program)));
            return OptionalInt.of(line.command().equals(root) ? 1 : UsageException.EXIT_CODE);
        }
    }

    private static Optional<String> builtIn(CommandLine line, CommandSpec root) {
        // A mistyped flag of `up` is reported before a checkout is built. Most other commands
        // accept flags that the tree does not declare.
        if (line.command().equals(root)
                || line.command().name().equals("up")
                || line.hasUnknownCommand()) {
            line.check();
        }
        return switch (line.command().name()) {
            case "version" -> Optional.of(CommandHelp.version());
            case "completion" ->
                    Optional.of(ShellCompletion.script(line.check().operands().getFirst(), root));
            default -> Optional.empty();
        };
    }
}
