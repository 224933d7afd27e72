package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.common.cli.UsageException;
import io.leme.gateway.server.StartupException;
import io.leme.machinery.pki.PkiException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/// Runs a command or prints its help. Reports a failure in one message, without a stack trace.
public record CommandRunner(PrintStream out, PrintStream errors) {
    /// A command of the launcher.
    @FunctionalInterface
    public interface Command {
        /// @throws StartupException to end with its message
        void run(CommandLine line) throws IOException, InterruptedException;
    }

    /// Ends the process if the command fails. After a successful start, a server's threads run on.
    public static void runOrExit(Command command, CommandLine line) {
        int code = new CommandRunner(System.out, System.err).run(command, line);
        if (code != 0) {
            System.exit(code);
        }
    }

    /// @return the exit code
    public int run(Command command, CommandLine line) {
        try {
            Optional<String> help = line.help("leme");
            if (help.isPresent()) {
                out.print(help.get());
            } else {
                command.run(line);
            }
            return 0;
        } catch (UsageException e) {
            errors.println(e.report(line.name("leme")));
            return UsageException.EXIT_CODE;
        } catch (StartupException | PkiException | IOException e) {
            errors.println(Printable.message(line.name("leme") + ": " + e.getMessage()));
        } catch (UncheckedIOException e) {
            errors.println(
                    Printable.message(
                            line.name("leme") + ": " + e.getMessage() + ": " + e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 1;
    }
}
