package io.leme.launcher;

import io.leme.common.cli.CommandLine;
import io.leme.common.process.MemoryWatchdog;
import io.leme.common.process.StopSignals;
import io.leme.common.time.LocalZone;
import io.leme.launcher.cli.CommandRunner;
import io.leme.launcher.cli.ServerOutput;
import io.leme.launcher.cli.StandaloneGateway;
import io.leme.launcher.flag.GatewaySettings;
import java.util.List;
import org.slf4j.LoggerFactory;

/// `leme gateway`: the gateway alone, with a store that runs elsewhere.
public final class GatewayMain {
    private GatewayMain() {}

    public static void main(String[] arguments) {
        LocalZone.install();
        StopSignals.exitWithZero();
        ignoreShadedNetty();
        CommandRunner.runOrExit(
                GatewayMain::start, GatewaySettings.commandLine(List.of(arguments)));
    }

    /// Ratis has a relocated copy of Netty whose file of versions is not relocated. Depending on
    /// the order of the class path, Armeria would mistake it for a second Netty and warn.
    static void ignoreShadedNetty() {
        System.setProperty("com.linecorp.armeria.warnNettyVersions", "false");
    }

    private static void start(CommandLine line) {
        GatewaySettings settings = GatewaySettings.of(line);
        var output = ServerOutput.install(settings.serving().jsonLog(), settings.debug());
        var gateway = new StandaloneGateway(output.results(), output.progress());
        settings.notices().forEach(LoggerFactory.getLogger(GatewayMain.class)::warn);
        MemoryWatchdog.start();
        // A new runner, so that a failure is reported in the format of the log.
        CommandRunner.runOrExit(_ -> gateway.start(settings), line);
    }
}
