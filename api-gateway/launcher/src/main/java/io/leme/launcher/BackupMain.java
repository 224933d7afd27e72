package io.leme.launcher;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.CommandSpec;
import io.leme.common.time.LocalZone;
import io.leme.launcher.cli.CommandRunner;
import io.leme.launcher.cli.UpBackupCommand;
import io.leme.launcher.cli.UpRestoreCommand;
import io.leme.launcher.command.BackupCommands;
import java.util.List;

/// `leme backup` and `leme restore`.
public final class BackupMain {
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
        System.exit(new CommandRunner(System.out, System.err).run(command, line));
    }
}
