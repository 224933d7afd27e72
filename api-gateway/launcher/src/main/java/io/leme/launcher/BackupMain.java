package io.leme.launcher;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.CommandSpec;
import io.leme.common.time.LocalZone;
import io.leme.launcher.cli.CommandRunner;
import io.leme.launcher.cli.UpBackupCommand;
import io.leme.launcher.cli.UpRestoreCommand;
import io.leme.launcher.command.BackupCommands;
import io.leme.machinery.workqueue.PeriodicTask;
import java.io.Console;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// `leme backup` and `leme restore`.
public final class BackupMain {
    private static final Duration PROGRESS_PERIOD = Duration.ofSeconds(10);

    private BackupMain() {}

    public static void main(String[] arguments) {
        LocalZone.install();
        TerminalMain.silenceLogs();
        var commands = new CommandSpec("", "", "", BackupCommands.BACKUP, BackupCommands.RESTORE);
        CommandLine line = CommandLine.parse(commands, List.of(arguments));
        CommandRunner.Command command =
                line.command().name().equals("backup")
                        ? new UpBackupCommand(System.out, System.err, System.getenv())
                        : new UpRestoreCommand(System.out);
        var periods = new AtomicLong();
        int code;
        try (var _ = PeriodicTask.start("progress", PROGRESS_PERIOD, () -> showProgress(periods))) {
            code = new CommandRunner(System.out, System.err).run(command, line);
        }
        System.exit(code);
    }

    /// Prints the elapsed time, but only on a terminal, so that scheduled backups stay quiet.
    private static void showProgress(AtomicLong periods) {
        if (Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()) {
            long seconds = periods.incrementAndGet() * PROGRESS_PERIOD.toSeconds();
            System.err.println("copying and verifying the state (" + seconds + " s) ...");
        }
    }
}
