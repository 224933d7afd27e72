package io.leme.launcher.terminal;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.CommandSpec;
import io.leme.common.cli.Printable;
import io.leme.common.cli.UsageException;
import io.leme.launcher.command.AdminCommands;
import io.leme.launcher.command.ClientCommands;
import io.leme.launcher.command.SettingsCommands;
import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.status.StatusCommand;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.meta.format.NameRules;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Runs a command line, and reports a failure in a line or two.
public final class TerminalCommands {
    private static final int FAILED = 1;

    /// The code of a process that SIGPIPE has ended.
    private static final int BROKEN_PIPE = 141;

    private TerminalCommands() {}

    /// @param program as typed: `leme` or `kubectl leme`
    /// @param words the command and its arguments
    /// @return the exit code
    public static int run(String program, List<String> words, Terminal terminal) {
        CommandLine line =
                CommandLine.parse(
                        new CommandSpec(
                                "",
                                "",
                                "",
                                Stream.of(
                                                ClientCommands.ALL,
                                                AdminCommands.ALL,
                                                SettingsCommands.ALL)
                                        .flatMap(List::stream)
                                        .toList()),
                        words);
        String typed = line.name(program);
        try {
            Optional<String> help = line.help(program);
            int code = 0;
            if (help.isPresent()) {
                terminal.out().print(help.get());
            } else if (line.command().name().equals("status")) {
                code = new StatusCommand(line.check(), terminal).run() ? 0 : FAILED;
            } else {
                checkSharedFlags(line.check(), terminal);
                code = execute(line, terminal);
            }
            terminal.out().flush();
            return code;
        } catch (UsageException wrong) {
            report(terminal, typed + ": " + wrong.getMessage(), "Try: " + typed + " --help");
            return UsageException.EXIT_CODE;
        } catch (TerminalFailure failure) {
            report(terminal, typed + ": " + failure.getMessage(), failure.advice());
            return failure.kind().exitCode;
        } catch (Output.ClosedException closed) {
            if (closed.isBrokenPipe()) {
                return BROKEN_PIPE;
            }
            report(terminal, typed + ": can't write the output: " + closed.getMessage(), "");
            return FAILED;
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return FAILED;
        }
    }

    /// Runs before any connection, so that a mistake has the same exit code whatever a server does.
    private static void checkSharedFlags(CommandLine line, Terminal terminal) {
        List<String> given = line.given();
        given.stream().filter(flag -> line.flag(flag).isSwitch()).forEach(line::isOn);
        TypedMoment.check(line, terminal.clock());
        if (given.contains("--namespace")
                && !line.optional("--namespace")
                        .map(NameRules::dnsLabel)
                        .orElse(List.of())
                        .isEmpty()) {
            line.problem("--namespace", "is not the name of a namespace");
        }
        if (given.contains("--change")) {
            line.exclude("--change", "--at");
            if (!line.text("--change").matches(TypedMoment.REVISION + "(\\.\\d{1,9})?")) {
                line.problem("--change", "is neither a change such as 1042.0 nor a revision");
            }
        }
    }

    private static int execute(CommandLine line, Terminal terminal) throws InterruptedException {
        if (KeyCommand.isSelected(line, terminal)) {
            return keyCommand(line, terminal).connectAndRun();
        }
        boolean mayBeKey = KeyCommand.mayBeMeant(line);
        if (mayBeKey
                && !line.operands().getFirst().matches("[^/]+(/[^/]+)?")
                && ranOnKnownKey(line, terminal)) {
            return 0;
        }
        ApiCommand onObjects = command(line);
        try {
            onObjects.connectAndRun(terminal);
        } catch (TerminalFailure failure) {
            boolean isNoType = failure.kind() == TerminalFailure.Kind.UNKNOWN_TYPE;
            if (!mayBeKey || (!isNoType && onObjects.wasAnswered())) {
                throw failure;
            }
            if (!isNoType || !ranOnKnownKey(line, terminal)) {
                throw new TerminalFailure(
                        String.valueOf(failure.getMessage()),
                        (failure.advice() + " For a key, add --keys or --endpoints.").strip());
            }
        }
        return 0;
    }

    /// For a line whose operand names no objects. Without a key of that name it is a typing error.
    private static boolean ranOnKnownKey(CommandLine line, Terminal terminal)
            throws InterruptedException {
        return keyCommand(line, terminal).runIfKeyIsKnown();
    }

    private static KeyCommand keyCommand(CommandLine line, Terminal terminal) {
        return switch (line.command().name()) {
            case "kv put", "put" -> new KeyPutCommand(line, terminal);
            case "kv get", "kv list", "get" -> new KeyGetCommand(line, terminal);
            case "kv del", "del" -> new KeyDeleteCommand(line, terminal);
            case "kv watch", "watch" -> new KeyWatchCommand(line, terminal);
            case "kv lock" -> new KeyLockCommand(line, terminal);
            case "log" -> new KeyLogCommand(line, terminal);
            case "diff" -> new KeyDiffCommand(line, terminal);
            case "undo" -> new KeyUndoCommand(line, terminal);
            default -> throw new IllegalStateException(line.command().name());
        };
    }

    private static ApiCommand command(CommandLine line) {
        return switch (line.command().name()) {
            case "log" -> new ChangeLogCommand(line);
            case "get" -> new GetCommand(line);
            case "diff" -> new DiffCommand(line);
            case "undo" -> new UndoCommand(line);
            case "top" -> new TopCommand(line);
            case "console" -> new ConsoleCommand(line);
            case "settings show",
                    "settings set",
                    "settings unset",
                    "settings apply",
                    "encryption rotate" ->
                    new SettingsCommand(line);
            case "kubeconfig" -> new KubeconfigCommand(line);
            default -> new AdminCommand(line);
        };
    }

    private static void report(Terminal terminal, String problem, String advice) {
        ignoringClosed(terminal.out()::flush);
        ignoringClosed(() -> {
            terminal.err().line(Printable.message(Printable.of(problem)));
            if (!advice.isEmpty()) {
                terminal.err().line(Printable.of(advice));
            }
            terminal.err().flush();
        });
    }

    private static void ignoringClosed(Runnable writing) {
        try {
            writing.run();
        } catch (Output.ClosedException _) {
            // The exit code still tells of the failure.
        }
    }
}
