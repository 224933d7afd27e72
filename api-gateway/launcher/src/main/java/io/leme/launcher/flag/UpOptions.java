package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.controllers.config.WorkerSettings;
import io.leme.launcher.command.UpFlags;
import io.leme.machinery.meta.BuiltInController;
import io.leme.simulation.config.SimulationSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads the flags of `leme up` into its settings.
final class UpOptions {

    private UpOptions() {}

    static UpSettings settings(CommandLine line) {
        for (String flag : line.given()) {
            UpFlags.whyOwned(flag)
                    .ifPresent(why ->
                            line.problem(
                                    line.nameOf(flag) + " is not for 'leme up', because " + why));
        }
        Optional<Path> directory = line.path("--data-dir");
        boolean inMemory = line.isOn("--in-memory");
        if (inMemory && directory.isPresent()) {
            line.problem("--in-memory and --data-dir exclude each other");
        }
        boolean follows = follows(line);
        Optional<UpBackup> from = FromOptions.backup(line);
        inMemory |= from.isPresent() && directory.isEmpty();
        UpDataDirectory data = UpDataDirectory.of(line);
        boolean backup = from.isPresent() || (!inMemory && data.holdsBackup());

        Set<BuiltInController> controllers = ApiOptions.controllers(line);
        Optional<SimulationSettings> cluster =
                SimulationOptions.settings(line, controllers.contains(BuiltInController.NODE_IPAM));
        Optional<WorkerSettings> workers = WorkerOptions.settings(line);
        checkDirectory(line, data, inMemory);
        MachineSettings machine = MachineSettings.of(line);
        Optional<String> address =
                workers.map(WorkerSettings::address).or(() -> line.optional("--advertise-address"));
        UpSettings.Gateway gateway =
                UpGatewayOptions.settings(
                        line,
                        UpGatewayOptions.api(line, backup || follows, cluster.isPresent(), address),
                        follows
                                ? HistoryOptions.ofFollower(line, inMemory)
                                : HistoryOptions.ofUp(line, inMemory, backup));
        return new UpSettings(
                data,
                directory.isPresent(),
                line.text("--bind-address"),
                FlagChecks.port(line, "--client-port"),
                FlagChecks.port(line, "--peer-port"),
                FlagChecks.port(line, "--secure-port"),
                line.count("--max-storage-format"),
                FlagChecks.file(line, "--token-auth-file"),
                controllers,
                inMemory,
                line.isOn("--exit-on-stdin-close"),
                cluster,
                workers,
                cluster.isPresent() || line.isOn("--simulation-api"),
                from,
                follows,
                storeFlags(line),
                gateway,
                machine,
                line.warnings());
    }

    private static void checkDirectory(CommandLine line, UpDataDirectory data, boolean inMemory) {
        if (data.root().toString().contains(":")) {
            line.warn("KUBECONFIG can't name a path with a colon: give kubectl --kubeconfig");
        }
        if (inMemory) {
            return;
        }
        if (line.isOn("--workers") && data.holdsBackup()) {
            line.problem(
                    "--workers: "
                            + data.root()
                            + " was made by --from; use 'leme snapshot restore --up-data-dir'");
        }
        if (line.isGiven("--nodes") && data.hasWorkers()) {
            line.problem(
                    "--nodes: "
                            + data.root()
                            + " has run with --workers, and simulated nodes would take its pods");
        } else if (!line.isOn("--workers") && data.hasWorkers()) {
            line.warn(
                    data.root()
                            + " has run with --workers; without that flag, no pod is scheduled or"
                            + " replaced");
        }
    }

    private static boolean follows(CommandLine line) {
        line.given().stream()
                .filter(flag -> flag.startsWith("--follow-"))
                .forEach(flag -> line.need("--follow", flag));
        if (!line.isGiven("--follow")) {
            return false;
        }
        line.exclude(
                "--follow",
                "--from",
                "--nodes",
                "--controllers",
                "--simulation-api",
                "--encrypt-secrets");
        if (line.text("--follow").isBlank()) {
            line.problem("--follow needs the client URLs of a store");
        }
        if (line.isGiven("--read-only") && !line.isOn("--read-only")) {
            line.problem("--follow and --read-only=false exclude each other");
        }
        return true;
    }

    /// The flags that the store checks itself.
    private static List<String> storeFlags(CommandLine line) {
        List<String> flags = new ArrayList<>();
        for (String flag : line.given()) {
            if (UpFlags.isOfStore(line.flag(flag))) {
                line.all(flag).forEach(value -> flags.add(flag + "=" + value));
            }
        }
        if (line.text("--tls-min-version").equals("VersionTLS13")) {
            flags.add("--tls-min-version=TLS1.3");
        }
        return flags;
    }
}
