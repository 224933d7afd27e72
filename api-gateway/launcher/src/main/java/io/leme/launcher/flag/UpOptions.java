package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.controllers.config.WorkerSettings;
import io.leme.gateway.config.Activity;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.BrowserSettings;
import io.leme.gateway.config.EncryptionSettings;
import io.leme.machinery.meta.BuiltInController;
import io.leme.simulation.config.SimulationSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the flags of `leme up` into its settings.
final class UpOptions {

    private UpOptions() {}

    static UpSettings settings(CommandLine line) {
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
        ApiSettings api = api(line, backup || follows, cluster.isPresent());
        EncryptionSettings encryption = StoreOptions.encryption(line);
        if (line.isOn("--encrypt-secrets") && encryption.file().isPresent()) {
            line.problem("--encrypt-secrets and --encryption-provider-config exclude each other");
        }
        MachineSettings machine = MachineSettings.of(line);
        Optional<String> address = line.optional("--advertise-address");
        var gateway =
                new UpSettings.Gateway(
                        WorkerOptions.gatewayHost(line),
                        workers.map(each -> WorkerOptions.api(line, api, each))
                                .orElseGet(
                                        () -> ApiOptions.advertised(api, address, api.routing())),
                        StoreOptions.prefix(line),
                        encryption,
                        line.isOn("--encrypt-secrets"),
                        AuditOptions.settings(line),
                        line.isOn("--console") ? BrowserSettings.CONSOLE : BrowserSettings.NONE,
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

    /// @param backup whether the store holds a backup or a live copy of another cluster
    private static ApiSettings api(CommandLine line, boolean backup, boolean simulated) {
        Activity.Upkeep upkeep =
                backup && !simulated ? Activity.Upkeep.NONE : Activity.Upkeep.ALWAYS;
        Activity activity =
                ApiOptions.activity(line, upkeep, !backup || line.isOn("--call-servers"));
        if (simulated && !activity.writable()) {
            line.problem("--read-only and --nodes exclude each other");
        }
        if (line.isGiven("--follow")) {
            activity = new Activity(false, Activity.Upkeep.NONE, activity.callsServers());
        }
        ApiSettings.ServiceRouting routing = ApiOptions.routing(line);
        ApiSettings api =
                backup ? ApiSettings.ofBackup(routing) : ApiSettings.ofCluster(simulated, routing);
        return api.with(ReleaseOptions.settings(line), activity);
    }

    /// The flags for the archive, the source and the metrics, which the store checks.
    private static List<String> storeFlags(CommandLine line) {
        return line.given().stream()
                .filter(flag ->
                        Stream.of("--archive-", "--follow", "--listen-metrics-urls")
                                .anyMatch(flag::startsWith))
                .map(flag -> flag + "=" + line.text(flag))
                .toList();
    }
}
