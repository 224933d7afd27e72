package io.leme.common.cli;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Answers what needs only the command tree: help, version, completion and unknown commands. The
/// script sets the system properties `leme.program` and `leme.checkout`, which select the tree.
public final class HelpMain {
    private HelpMain() {}

    public static void main(String[] arguments) {
        System.exit(answer(List.of(arguments)).orElse(0));
    }

    /// @return the exit code; empty if the words name a command that has to be run
    public static OptionalInt answer(List<String> words) {
        String program = System.getProperty("leme.program", "leme");
        CommandSpec layout =
                Boolean.getBoolean("leme.checkout") ? CommandTree.ROOT : CommandTree.RELEASE;
        return answer(
                program,
                program.equals("leme") ? layout : CommandTree.PLUGIN,
                words,
                System.out,
                System.err);
    }

    static OptionalInt answer(
            String program,
            CommandSpec root,
            List<String> typed,
            PrintStream out,
            PrintStream err) {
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
            Optional<String> text = line.help(program).or(() -> builtIn(line, root));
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
                || line.command().equals(GatewayCommands.UP)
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
