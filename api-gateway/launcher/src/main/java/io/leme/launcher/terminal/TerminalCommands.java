package io.leme.launcher.terminal;

import io.leme.launcher.terminal.api.TerminalFailure;
import io.leme.launcher.terminal.text.Output;
import io.leme.launcher.terminal.text.Printable;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.meta.status.GoText;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParameterException;

/// Runs a command line, and reports a failure in a line or two.
public final class TerminalCommands {
    private static final int FAILED = 1;
    private static final int USAGE_ERROR = 2;

    /// The code of a process that SIGPIPE has ended.
    private static final int BROKEN_PIPE = 141;

    private static final int HELP_WIDTH = 100;

    private TerminalCommands() {}

    /// @param program as typed: `leme` or `kubectl leme`
    /// @param words the command and its arguments
    /// @return the exit code
    public static int run(String program, List<String> words, Terminal terminal) {
        String name = words.isEmpty() ? "" : words.getFirst();
        String typed = program + " " + name;
        try {
            Optional<ApiCommand> command = command(name);
            if (command.isEmpty()) {
                report(
                        terminal,
                        program + ": there is no command " + GoText.quoted(name),
                        "Try: " + program + " --help");
                return USAGE_ERROR;
            }
            run(command.get(), program, words, terminal);
            terminal.out().flush();
            return 0;
        } catch (ParameterException wrong) {
            report(terminal, typed + ": " + wrong.getMessage(), "Try: " + typed + " --help");
            return USAGE_ERROR;
        } catch (TerminalFailure failure) {
            report(terminal, typed + ": " + failure.getMessage(), failure.advice());
            return FAILED;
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

    /// Only the command that is named is loaded and inspected, which keeps the start short.
    private static Optional<ApiCommand> command(String name) {
        return Optional.ofNullable(
                switch (name) {
                    case "log" -> new ChangeLogCommand();
                    case "get" -> new GetCommand();
                    case "diff" -> new DiffCommand();
                    case "undo" -> new UndoCommand();
                    case "top" -> new TopCommand();
                    case "console" -> new ConsoleCommand();
                    default -> null;
                });
    }

    private static void run(
            ApiCommand command, String program, List<String> words, Terminal terminal)
            throws InterruptedException {
        var line =
                new CommandLine(command)
                        .setCommandName(program + " " + words.getFirst())
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .setOverwrittenOptionsAllowed(true)
                        .setExpandAtFiles(false)
                        .setUsageHelpWidth(HELP_WIDTH);
        line.getCommandSpec()
                .usageMessage()
                .abbreviateSynopsis(true)
                .sortOptions(false)
                .longOptionsMaxWidth(30);
        if (line.parseArgs(words.stream().skip(1).toArray(String[]::new)).isUsageHelpRequested()) {
            terminal.out()
                    .print(
                            line.getUsageMessage(Ansi.OFF)
                                    .replace("\n  leme ", "\n  " + program + " "));
        } else {
            command.connectAndRun(terminal, words.getFirst());
        }
    }

    private static void report(Terminal terminal, String problem, String advice) {
        ignoringClosed(terminal.out()::flush);
        ignoringClosed(() -> {
            terminal.err().line(Printable.of(problem));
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
