package io.leme.store;

import io.leme.common.cli.CommandLine;
import io.leme.common.cli.Printable;
import io.leme.common.lifecycle.Closer;
import io.leme.common.process.LogQueue;
import io.leme.common.process.MemoryWatchdog;
import io.leme.common.process.ShutdownTimeout;
import io.leme.common.process.StandardInput;
import io.leme.common.process.StopSignals;
import io.leme.common.process.SystemdNotifier;
import io.leme.common.time.LocalZone;
import io.leme.store.base.DamagedDataException;
import io.leme.store.cli.BackgroundThreads;
import io.leme.store.cli.LogSetup;
import io.leme.store.cli.ProcessRestart;
import io.leme.store.config.InvalidSettingsException;
import io.leme.store.config.Release;
import io.leme.store.config.StoreSettings;
import io.leme.store.config.StoreSettings.Request;
import io.leme.store.consensus.FatalErrorHandler;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// `leme store`: runs one member in a process of its own.
public final class StoreMain {
    private static final int WRONG_SETTINGS = 2;
    private static final int CANNOT_START = 1;
    private static final int BROKEN = 3;

    private StoreMain() {}

    /// Exits with 2 on invalid settings, 1 when the member cannot start, 3 after a fatal error, and
    /// 4 when it did not stop in time.
    public static void main(String[] arguments) {
        LocalZone.install();
        StopSignals.exitWithZero();
        LogSetup.redirectLibraries();
        Closer resources = new Closer();
        int status = run(List.of(arguments), resources);
        if (status != 0) {
            resources.close();
            System.exit(status);
        }
    }

    /// @param resources what is closed when the process ends
    private static int run(List<String> arguments, Closer resources) {
        try {
            CommandLine line = StoreSettings.commandLine(arguments);
            if (line.isOn("--in-memory")) {
                MemoryDirectory directory =
                        resources.add("data directory", MemoryDirectory.create());
                List<String> flags = new ArrayList<>(arguments);
                flags.addAll(List.of("--data-dir=" + directory.data(), "--unsafe-no-fsync"));
                line = StoreSettings.commandLine(flags);
            }
            boolean exitsWithInput = line.isOn("--exit-on-stdin-close");
            return switch (StoreSettings.parse(line, System.getenv())) {
                case Request.Print print -> {
                    System.out.print(print.text());
                    resources.close();
                    yield 0;
                }
                case Request.Start start -> {
                    // The directory of --in-memory would not be found again.
                    var halt =
                            line.isOn("--in-memory") ? processHalt() : restartOnDamage(resources);
                    start(start.settings(), resources, halt);
                    if (exitsWithInput) {
                        StandardInput.exitAtItsEnd();
                    }
                    yield 0;
                }
            };
        } catch (InvalidSettingsException wrong) {
            LogQueue.flush();
            System.err.println(Printable.message("leme store: " + wrong.getMessage()));
            return WRONG_SETTINGS;
        } catch (IOException failure) {
            LogQueue.flush();
            System.err.println(
                    Printable.message("leme store: cannot start: " + failure.getMessage()));
            return CANNOT_START;
        } catch (RuntimeException unexpected) {
            log().error("cannot start", unexpected);
            return CANNOT_START;
        }
    }

    private static void start(StoreSettings settings, Closer resources, FatalErrorHandler halt)
            throws IOException {
        LogSetup.apply(settings.member().telemetry());
        LogQueue.install();
        MemoryWatchdog.startInMember();
        BackgroundThreads.start();
        SystemdNotifier systemd = SystemdNotifier.ofProcess();
        systemd.status("opening the data directory");
        settings.warnings().forEach(log()::warn);
        logStart(settings);
        StoreServer server = StoreServer.start(settings, halt);
        resources.add("member", server);
        systemd.watch(server::stall);
        StopSignals.onExit("stop", () -> stop(resources));
        // As in etcd, a member is ready when its cluster has a quorum and has applied its URLs.
        systemd.status("waiting for a leader");
        var _ = server.ready().thenRun(() -> reportReady(server, systemd));
        var _ = server.removed().thenRunAsync(() -> System.exit(0));
    }

    private static void reportReady(StoreServer server, SystemdNotifier systemd) {
        String serving = "serving client requests";
        systemd.ready(serving);
        server.onVerdict(verdict -> systemd.status(verdict.whyAside().orElse(serving)));
    }

    private static void logStart(StoreSettings settings) {
        Logger log = log();
        log.info(
                "starting member {} ({}) of cluster {}, etcd API {}, settings {}",
                settings.member().name(),
                Long.toHexString(settings.member().id()),
                Long.toHexString(settings.cluster().clusterId()),
                Release.ETCD_VERSION,
                settings.cluster().fingerprint());
    }

    private static void stop(Closer resources) {
        ShutdownTimeout.start();
        log().info("stopping");
        resources.close();
        log().info("stopped");
    }

    /// As [#processHalt], but damage restarts a member that is not stopping, because a start
    /// repairs it.
    private static FatalErrorHandler restartOnDamage(Closer resources) {
        var restart = new ProcessRestart();
        return (reason, cause) -> {
            try {
                if (DamagedDataException.in(cause).isPresent() && !resources.isClosed()) {
                    restart.attempt();
                }
            } finally {
                processHalt().halt(reason, cause);
            }
        };
    }

    /// Ends the process without shutdown hooks or an orderly close, because after a fatal error
    /// their results could not be trusted.
    static FatalErrorHandler processHalt() {
        return (reason, cause) -> {
            try {
                log().error("member halts: {}: {}", reason, String.valueOf(cause), cause);
                LogQueue.flush();
            } finally {
                Runtime.getRuntime().halt(BROKEN);
            }
        };
    }

    /// Not a constant, because the log would then be set up before the signals are handled.
    private static Logger log() {
        return LoggerFactory.getLogger(StoreMain.class);
    }
}
