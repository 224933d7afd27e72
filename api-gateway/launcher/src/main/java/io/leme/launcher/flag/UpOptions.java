package io.leme.launcher.flag;

import io.leme.gateway.config.Activity;
import io.leme.gateway.config.ApiSettings;
import io.leme.gateway.config.BrowserSettings;
import io.leme.gateway.config.EncryptionSettings;
import io.leme.launcher.flag.backup.FromOptions;
import io.leme.launcher.flag.backup.UpBackup;
import io.leme.launcher.flag.option.FlagChecks;
import io.leme.launcher.flag.option.Option;
import io.leme.launcher.flag.option.OptionHelpText;
import io.leme.launcher.flag.option.OptionValues;
import io.leme.simulation.config.SimulationSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The options of `leme up`.
final class UpOptions {
    static final String DEFAULT_DATA_DIRECTORY = "leme-data";

    private static final Option DATA_DIR =
            new Option(
                    "--data-dir",
                    "DIR",
                    "Where everything is kept (default: ./" + DEFAULT_DATA_DIRECTORY + ").");
    private static final Option GATEWAY_PORT =
            new Option("--gateway-port", "PORT", "6443", "Port of the Kubernetes API.");
    private static final Option CLIENT_PORT =
            new Option("--client-port", "PORT", "2379", "Port of the store for etcd clients.");
    private static final Option PEER_PORT =
            new Option("--peer-port", "PORT", "2380", "Port of the store for other members.");
    private static final Option IN_MEMORY =
            Option.ofSwitch(
                    "--in-memory",
                    "false",
                    "For tests: keep everything in memory, in place of --data-dir, and delete it at"
                            + " the end.");
    private static final Option EXIT_ON_STDIN_CLOSE =
            Option.ofSwitch(
                    "--exit-on-stdin-close",
                    "false",
                    "For tests: end when standard input ends, as it does when the starting process"
                            + " dies.");

    private static final Option SIMULATION_API =
            Option.ofSwitch(
                    "--simulation-api",
                    "false",
                    "For tests: serve the API group simulation.leme.io, which injects"
                            + " faults, and saves and resets the cluster. --nodes implies it.");
    private static final Option CONSOLE =
            Option.ofSwitch(
                    "--console",
                    "true",
                    "Serve the console for browsers, and print a link that signs in"
                            + " once as the administrator.");
    private static final Option CALL_SERVERS =
            Option.ofSwitch(
                    "--call-servers",
                    "false",
                    "Connect to the webhooks, aggregated API servers and kubelets that"
                            + " a backup names.");

    private static final Option ENCRYPT =
            Option.ofSwitch(
                    "--encrypt-secrets",
                    "false",
                    "Make a key in the data directory, and encrypt secrets with it from now on.");

    private static final Option MAX_STORAGE_FORMAT =
            new Option(
                    "--max-storage-format",
                    "N",
                    "0",
                    "Highest format of the store's data, so that an earlier release can"
                            + " still open it; 0 is the latest.");

    static final List<Option> ALL =
            Stream.of(
                            List.of(
                                    DATA_DIR,
                                    GATEWAY_PORT,
                                    CLIENT_PORT,
                                    PEER_PORT,
                                    MAX_STORAGE_FORMAT,
                                    IN_MEMORY,
                                    EXIT_ON_STDIN_CLOSE,
                                    SIMULATION_API,
                                    CONSOLE,
                                    CALL_SERVERS,
                                    StoreOptions.PREFIX,
                                    HistoryOptions.OF_UP,
                                    ENCRYPT),
                            FromOptions.ALL,
                            ArchiveOptions.ALL,
                            SimulationOptions.ALL,
                            ServingOptions.ALL,
                            ApiOptions.ROUTING,
                            ReleaseOptions.ALL,
                            EncryptionOptions.ALL,
                            AuditOptions.ALL)
                    .flatMap(List::stream)
                    .toList();

    private UpOptions() {}

    static String help() {
        return OptionHelpText.of(
                "leme up [OPTION]...",
                """
                Starts a store of one member and the gateway, in one process. The first start
                makes certificates and a kubeconfig in the data directory; later starts go on
                with what is there. Port 0 is any free port.
                """,
                ALL);
    }

    /// @param notices receives what the operator should know
    static UpSettings settings(OptionValues values, FlagChecks checks, List<String> notices) {
        Optional<Path> directory = values.path(DATA_DIR);
        boolean inMemory = values.isOn(IN_MEMORY);
        if (inMemory && directory.isPresent()) {
            checks.problems()
                    .add(IN_MEMORY.name() + " and " + DATA_DIR.name() + " exclude each other");
        }
        Optional<UpBackup> from = FromOptions.backup(values, checks);
        inMemory |= from.isPresent() && directory.isEmpty();
        UpDataDirectory data = UpDataDirectory.at(directory);
        boolean backup = from.isPresent() || (!inMemory && data.holdsBackup());
        if (data.root().toString().contains(":")) {
            notices.add("KUBECONFIG can't name a path with a colon: give kubectl --kubeconfig");
        }
        Optional<SimulationSettings> cluster =
                SimulationOptions.settings(values, checks.problems());
        EncryptionSettings encryption = EncryptionOptions.settings(values, checks, notices);
        if (values.isOn(ENCRYPT) && encryption.file().isPresent()) {
            checks.problems()
                    .add(ENCRYPT.name() + " and --encryption-provider-config exclude each other");
        }
        var gateway =
                new UpSettings.Gateway(
                        api(values, checks, backup, cluster.isPresent(), notices),
                        StoreOptions.prefix(values),
                        encryption,
                        values.isOn(ENCRYPT),
                        AuditOptions.settings(values, checks, notices),
                        values.isOn(CONSOLE) ? BrowserSettings.CONSOLE : BrowserSettings.NONE,
                        HistoryOptions.ofUp(values, checks, inMemory, backup));
        return new UpSettings(
                data,
                directory.isPresent(),
                ServingOptions.host(values),
                checks.port(CLIENT_PORT.name(), values.number(CLIENT_PORT)),
                checks.port(PEER_PORT.name(), values.number(PEER_PORT)),
                checks.port(GATEWAY_PORT.name(), values.number(GATEWAY_PORT)),
                values.count(MAX_STORAGE_FORMAT),
                ServingOptions.tokens(values, checks),
                ServingOptions.controllers(values, checks),
                inMemory,
                values.isOn(EXIT_ON_STDIN_CLOSE),
                cluster,
                cluster.isPresent() || values.isOn(SIMULATION_API),
                from,
                ArchiveOptions.storeFlags(values),
                gateway,
                notices);
    }

    /// @param backup whether the store holds the backup of another cluster
    private static ApiSettings api(
            OptionValues values,
            FlagChecks checks,
            boolean backup,
            boolean simulated,
            List<String> notices) {
        Activity.Upkeep upkeep =
                backup && !simulated ? Activity.Upkeep.NONE : Activity.Upkeep.ALWAYS;
        Activity activity =
                ServingOptions.activity(
                        values, checks, upkeep, !backup || values.isOn(CALL_SERVERS));
        if (simulated && !activity.writable()) {
            checks.problems().add("--read-only and --nodes exclude each other");
        }
        ApiSettings.ServiceRouting routing = ApiOptions.routing(values);
        ApiSettings api =
                backup ? ApiSettings.ofBackup(routing) : ApiSettings.ofCluster(simulated, routing);
        return api.with(ReleaseOptions.settings(values, checks, notices), activity);
    }

    /// The options of `leme up` for the archive. They go to the store, which checks them.
    static final class ArchiveOptions {
        static final List<Option> ALL =
                List.of(
                        new Option(
                                "--archive-url",
                                "URL",
                                "Archive every change, so that any moment can be restored:"
                                        + " to a folder, file:///PATH or s3://BUCKET/PREFIX."),
                        new Option(
                                "--archive-retention",
                                "DURATION",
                                "How far back moments can be restored; 0 is for ever (default: 7d)."),
                        new Option(
                                "--archive-base-interval",
                                "DURATION",
                                "Time between two copies of the whole state in the archive"
                                        + " (default: 6h)."),
                        new Option("--archive-key-file", "FILE", "Keys that encrypt the archive."));

        private ArchiveOptions() {}

        /// Those that are given, as flags of `leme store`.
        static List<String> storeFlags(OptionValues values) {
            return ALL.stream()
                    .filter(values::isGiven)
                    .map(option -> option.name() + "=" + values.text(option))
                    .toList();
        }
    }
}
