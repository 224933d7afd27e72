package io.leme.launcher.cli;

import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.gateway.server.GatewayServer;
import io.leme.gateway.server.StartupException;
import io.leme.launcher.flag.SavedFlags;
import io.leme.launcher.flag.UpDataDirectory;
import io.leme.launcher.flag.UpSettings;
import io.leme.launcher.machine.MachineContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Checks settings before a machine depends on them.
final class SettingsTrial implements MachineContext.Checks {
    private static final long MAX_SECONDS = 45;
    private static final String AUDIT_LOG = ScratchCluster.AUDIT_LOG;

    /// The flags that would reach beyond the trial, or need more than one member.
    private static final String LEFT_OUT =
            "--(archive-.*|.*tracing.*|workers|control-plane-endpoint|image-repository|token-ttl"
                    + "|disable-force-detach-on-timeout|cluster-cidr|controllers|shutdown-.*)";

    @Override
    public void check(UpSettings settings) {
        NamedFiles.check(settings);
        EmbeddedStore.check(settings);
        for (String log : settings.machine().flags().shared().getOrDefault(AUDIT_LOG, List.of())) {
            Path existing = Path.of(log).toAbsolutePath();
            while (Files.notExists(existing)) {
                existing = Objects.requireNonNull(existing.getParent());
            }
            if (!log.equals("-") && !Files.isWritable(existing)) {
                throw new StartupException(AUDIT_LOG + ": " + existing + " can't be written");
            }
        }
    }

    @Override
    public void checkArchive(SavedFlags current, SavedFlags next, UpDataDirectory data) {
        ArchiveCheck.ofChange(current, next, data);
    }

    /// Starts a second store and gateway in memory, on which an administrator writes.
    @Override
    public void tryOut(SavedFlags shared, UpDataDirectory data) {
        CommandLine line = UpSettings.commandLine(List.of("--data-dir=" + data.root()));
        shared.only(flag -> !flag.matches(LEFT_OUT)).addTo(line);
        var trial = new FutureTask<>(() -> run(line));
        Thread.ofPlatform().daemon().name("settings-trial").start(trial);
        try {
            var _ = trial.get(MAX_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException failed) {
            throw lockOut(
                    String.valueOf(
                            Objects.requireNonNullElse(failed.getCause(), failed).getMessage()),
                    failed);
        } catch (TimeoutException late) {
            throw lockOut("it was not ready after " + MAX_SECONDS + " s", late);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw lockOut("it was interrupted", stopped);
        } finally {
            trial.cancel(/* mayInterruptIfRunning= */ true);
        }
    }

    private static String largeObject() {
        return """
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"trial"},"data":{"a":"%s"}}
        """
                .formatted("x".repeat(64 << 10));
    }

    private static StartupException lockOut(String why, Exception cause) {
        return new StartupException(
                "these settings would lock out every administrator, as a trial has shown: " + why,
                cause);
    }

    private static boolean run(CommandLine line) throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            ScratchCluster.start(line, GatewayServer.schemas(), closer)
                    .administrator()
                    .create(WarmUpClient.NAMESPACE + "configmaps", largeObject());
            return true;
        }
    }
}
