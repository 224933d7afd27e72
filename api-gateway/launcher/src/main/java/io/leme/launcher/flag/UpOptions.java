package io.leme.launcher.flag;

import io.leme.common.cli.CommandLine;
import io.leme.controllers.config.WorkerSettings;
import io.leme.gateway.config.Activity;
import io.leme.gateway.config.AnonymousAccess;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.AuthorizationSettings;
import io.leme.gateway.config.HistoryRetention;
import io.leme.gateway.config.StoreAccess;
import io.leme.gateway.server.AdvertisedAddress;
import io.leme.launcher.command.UpFlags;
import io.leme.machinery.meta.BuiltInController;
import io.leme.simulation.config.SimulationSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the flags of `leme up` into its settings.
final class UpOptions {
    private UpOptions() {}

    static UpSettings settings(CommandLine line, UpDataDirectory data) {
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
        Optional<UpBackup> from = UpBackup.of(line);
        inMemory |= from.isPresent() && directory.isEmpty();
        boolean backup = from.isPresent() || (!inMemory && data.holdsBackup());

        boolean assignsRanges = ApiOptions.controllers(line).contains(BuiltInController.NODE_IPAM);
        Optional<SimulationSettings> cluster = SimulationOptions.settings(line, assignsRanges);
        Optional<WorkerSettings> workers = WorkerOptions.settings(line);
        checkDirectory(line, data, inMemory);
        MachineSettings machine = MachineSettings.of(line);
        Optional<String> address =
                workers.map(WorkerSettings::address).or(() -> line.optional("--advertise-address"));
        ApiSettings api = api(line, backup || follows, cluster.isPresent(), address);
        HistoryRetention history =
                follows
                        ? HistoryOptions.ofFollower(line, inMemory)
                        : HistoryOptions.ofUp(line, inMemory, backup);
        return new UpSettings(
                data,
                directory.isPresent() || inMemory,
                line.text("--bind-address"),
                FlagChecks.port(line, "--client-port"),
                FlagChecks.port(line, "--peer-port"),
                line.count("--max-storage-format"),
                inMemory,
                line.isOn("--exit-on-stdin-close"),
                cluster,
                workers,
                cluster.isPresent() || line.isOn("--simulation-api"),
                from,
                follows,
                storeFlags(line),
                line.isOn("--encrypt-secrets"),
                FlagChecks.file(line, TokenOptions.VERIFYING),
                gateway(line, data, api, history),
                machine);
    }

    private static GatewaySettings gateway(
            CommandLine line, UpDataDirectory data, ApiSettings api, HistoryRetention history) {
        if (line.isOn("--encrypt-secrets")
                && line.path("--encryption-provider-config").isPresent()) {
            line.problem("--encrypt-secrets and --encryption-provider-config exclude each other");
        }
        if (line.list(TokenOptions.VERIFYING).size() > 1) {
            line.problem(
                    TokenOptions.VERIFYING + " takes one file here, which may hold several keys");
        }
        // It has credentials also for a member in this process, because it asks the peers for their
        // status.
        var store =
                new StoreAccess(
                        List.of(
                                AdvertisedAddress.url(
                                        line.text("--bind-address"), line.number("--client-port"))),
                        Optional.of(data.authority()),
                        Optional.of(data.identity("gateway")),
                        StoreOptions.prefix(line));
        return GatewayOptions.settings(
                line, WorkerOptions.gatewayHost(line), store, Optional.of(data), api, history);
    }

    /// @param backup whether the store holds a backup or a live copy of another cluster
    private static ApiSettings api(
            CommandLine line, boolean backup, boolean simulated, Optional<String> address) {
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
        ApiSettings given = ApiOptions.settings(line);
        ApiSettings.ServiceRouting routing = given.routing();
        // Anonymous callers and bootstrap tokens work as in a cluster of kubeadm, except in a
        // backup, because its roles and tokens were not made for this server.
        AnonymousAccess anonymous =
                backup ? AnonymousAccess.HEALTH_AND_VERSION : AnonymousAccess.BY_ROLES_OR_FILE;
        AuthorizationSettings authorization =
                simulated && !backup
                        ? new AuthorizationSettings.OfSimulation()
                        : AuthorizationSettings.ByFlags.STANDARD;
        // Services are called at their endpoints, because a control plane may have no kube-proxy.
        boolean endpoints =
                routing.endpoints()
                        || (line.isOn("--workers") && !line.isGiven("--enable-aggregator-routing"));
        boolean authorizes =
                line.isGiven("--authorization-mode") || line.isGiven("--authorization-config");
        return new ApiSettings(
                address,
                given.services(),
                authorizes ? given.authorization() : authorization,
                line.isGiven("--anonymous-auth") || ApiOptions.allowsAll(given.authorization())
                        ? given.anonymous()
                        : anonymous,
                given.admission(),
                given.release(),
                given.tokens(),
                line.isGiven("--enable-bootstrap-token-auth") ? given.bootstrapTokens() : !backup,
                given.providers(),
                new ApiSettings.ServiceRouting(endpoints, routing.dnsFirst(), routing.egress()),
                given.maxRuleAge(),
                activity);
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
