package io.leme.store.config;

import io.leme.store.config.MemberSettings.Connections;
import io.leme.store.config.MemberSettings.LogRetention;
import io.leme.store.config.MemberSettings.Reconfiguration;
import io.leme.store.config.MemberSettings.Security;
import io.leme.store.config.MemberSettings.Urls;
import io.leme.store.config.PortTlsSettings.Parameters;
import io.leme.store.config.StoreSettings.Request;
import io.leme.store.config.flag.Flag;
import io.leme.store.config.flag.FlagSet;
import io.leme.store.config.flag.FlagValues;
import io.leme.store.config.flag.HelpText;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates settings from flags, and checks that they are consistent.
final class SettingsReader {
    private static final Duration SHORTEST_PROGRESS_INTERVAL = Duration.ofMillis(100);
    private static final int FEWEST_ENTRIES_PER_FLUSH = 10;

    private final FlagSet line;
    private final FlagValues values;
    private final String name;
    private final Path directory;

    private SettingsReader(FlagSet line) {
        this.line = line;
        this.values = new FlagValues(line);
        this.name = values.text(Flag.NAME);
        this.directory = values.path(Flag.DATA_DIR).orElse(Path.of(name + ".etcd"));
    }

    static Request read(List<String> arguments, Map<String, String> environment) {
        FlagSet line = FlagSet.read(arguments, environment);
        if (line.help()) {
            return new Request.Print(HelpText.text());
        }
        if (line.version()) {
            return new Request.Print(Release.describe());
        }
        return new Request.Start(new SettingsReader(line).settings());
    }

    private StoreSettings settings() {
        // A directory of etcd is imported with the identity that it has.
        boolean firstStart =
                MemberDirectory.owner(directory).isEmpty()
                        && !Files.exists(directory.resolve("member/snap/db"));
        ClusterFlags flags = new ClusterFlags(values, name, firstStart);
        DiscoveryFlags discoveryFlags = new DiscoveryFlags(values);
        String token = discoveryFlags.token();
        Map<String, List<URI>> members = flags.members();
        List<URI> own = flags.ownUrls(members);
        long id = BootstrapIds.memberId(members.getOrDefault(name, own), token);
        MemberSettings member = member(id, new UrlFlags(values).urls(own));
        Optional<ClusterSettings> cluster = flags.settings(members, token);
        boolean existing = flags.isExisting();
        Optional<DiscoverySettings> discovery =
                firstStart ? discoveryFlags.settings() : Optional.empty();
        if (!line.problems().isEmpty()) {
            throw new InvalidSettingsException(line.problems());
        }
        return new StoreSettings(
                cluster.orElseThrow(), member, existing, false, discovery, line.warnings());
    }

    private MemberSettings member(long id, Urls urls) {
        MaintenanceFlags maintenance = new MaintenanceFlags(values);
        return new MemberSettings(
                id,
                name,
                directory,
                values.path(Flag.WAL_DIR),
                values.isOn(Flag.FORCE_NEW_CLUSTER),
                urls,
                new UrlFlags(values).listeners(),
                security(urls),
                progressInterval(),
                new TelemetryFlags(values).telemetry(),
                retention(),
                fsync(),
                connections(),
                maintenance.authentication(),
                maintenance.maintenance(),
                ArchiveSettings.of(values),
                new Reconfiguration(
                        values.isOn(Flag.STRICT_RECONFIG_CHECK),
                        Math.clamp(values.number(Flag.MAX_LEARNERS), 0, Integer.MAX_VALUE)));
    }

    private LogRetention retention() {
        return new LogRetention(
                Math.max(values.naturalOrDefault(Flag.SNAPSHOT_COUNT), FEWEST_ENTRIES_PER_FLUSH),
                values.natural(Flag.SNAPSHOT_CATCHUP_ENTRIES));
    }

    private boolean fsync() {
        boolean unsafe = values.isOn(Flag.UNSAFE_NO_FSYNC);
        if (unsafe) {
            values.warn(
                    "--unsafe-no-fsync: WRITES THAT WERE ACKNOWLEDGED CAN BE LOST when this machine"
                            + " crashes, and the data directory can become unusable. Use this for"
                            + " tests only.");
        }
        return !unsafe;
    }

    private Connections connections() {
        return new Connections(
                values.naturalOrDefault(Flag.MAX_CONCURRENT_STREAMS),
                values.duration(Flag.GRPC_KEEPALIVE_MIN_TIME),
                values.duration(Flag.GRPC_KEEPALIVE_INTERVAL),
                values.duration(Flag.GRPC_KEEPALIVE_TIMEOUT),
                values.isOn(Flag.ENABLE_GRPC_GATEWAY),
                values.duration(Flag.WARNING_UNARY_REQUEST_DURATION));
    }

    private Security security(Urls urls) {
        Parameters parameters = new TlsParameterFlags(values).parameters();
        Path generated = directory.resolve("fixtures");
        List<URI> clientUrls =
                Stream.of(urls.listenClient(), urls.listenClientHttp(), urls.listenMetrics())
                        .flatMap(List::stream)
                        .toList();
        Optional<PortTlsSettings> client =
                new TlsFlags(values, TlsFlags.CLIENT, parameters, generated.resolve("client"))
                        .settings(clientUrls, urls.advertiseClient());
        Optional<PortTlsSettings> peer =
                new TlsFlags(values, TlsFlags.PEER, parameters, generated.resolve("peer"))
                        .settings(urls.listenPeers(), urls.peer());
        Optional<String> writer = values.given(Flag.WRITER_IDENTITY);
        if (writer.isPresent() && client.flatMap(PortTlsSettings::trustedAuthority).isEmpty()) {
            values.problem(
                    "--writer-identity needs client TLS with --trusted-ca-file,"
                            + " because writers are known by their certificate");
        }
        return new Security(
                client,
                peer,
                writer,
                values.isOn(Flag.CLIENT_CERT_AUTH)
                        && client.filter(PortTlsSettings::requiresClientCertificates).isPresent());
    }

    private Duration progressInterval() {
        Duration interval = values.durationOrDefault(Flag.WATCH_PROGRESS_NOTIFY_INTERVAL);
        if (interval.compareTo(SHORTEST_PROGRESS_INTERVAL) >= 0) {
            return interval;
        }
        values.warn(Flag.WATCH_PROGRESS_NOTIFY_INTERVAL, "is too short: 100ms is used");
        return SHORTEST_PROGRESS_INTERVAL;
    }
}
