package io.leme.launcher;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.CommandSpec;
import io.leme.common.process.LogQueue;
import io.leme.common.process.MemoryWatchdog;
import io.leme.common.process.StopSignals;
import io.leme.common.time.LocalZone;
import io.leme.launcher.cli.CommandRunner;
import io.leme.launcher.cli.EnvCommand;
import io.leme.launcher.cli.ServerOutput;
import io.leme.launcher.cli.UpCommand;
import io.leme.launcher.command.GatewayCommands;
import io.leme.launcher.flag.GatewaySettings;
import io.leme.launcher.machine.StartFlags;
import io.leme.store.base.StoreBudget;
import io.leme.store.cli.BackgroundThreads;
import java.io.IOException;
import java.util.List;

/// `leme up` and `leme env`.
public final class LemeMain {
    private LemeMain() {}

    public static void main(String[] arguments) {
        LocalZone.install();
        StopSignals.exitWithZero();
        GatewayMain.ignoreShadedNetty();
        System.setProperty(StoreBudget.SHARED_HEAP, "true");
        MemoryWatchdog.start();
        var commands = new CommandSpec("", "", "", GatewayCommands.UP, GatewayCommands.ENV);
        CommandLine line = CommandLine.parse(commands, List.of(arguments));
        boolean up = line.command().name().equals("up");

        CommandRunner.runOrExit(
                up ? LemeMain::up : new EnvCommand(System.out, System.getenv()), line);
    }

    private static void up(CommandLine line) throws IOException, InterruptedException {
        StartFlags flags = UpCommand.settle(line);
        GatewaySettings gateway = flags.settings().gateway();
        var output = ServerOutput.install(gateway.serving().jsonLog(), gateway.debug());
        LogQueue.install();
        BackgroundThreads.start();
        // A new runner, so that a failure is reported in the format of the log.
        CommandRunner.runOrExit(
                _ -> new UpCommand(output.results(), output.progress()).run(flags), line);
    }
}
