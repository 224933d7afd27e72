package io.leme.store.config;

import io.leme.common.cli.CommandLine;
import io.leme.store.config.MemberSettings.Connections;
import io.leme.store.config.MemberSettings.LogRetention;
import io.leme.store.config.MemberSettings.Reconfiguration;
import io.leme.store.config.MemberSettings.Security;
import io.leme.store.config.MemberSettings.Urls;
import io.leme.store.config.PortTlsSettings.Parameters;
import io.leme.store.config.StoreSettings.Request;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Creates settings from flags, and checks that they are consistent.
final class SettingsReader {
    private static final Duration SHORTEST_PROGRESS_INTERVAL = Duration.ofMillis(100);
    private static final int FEWEST_ENTRIES_PER_FLUSH = 10;

    private final CommandLine line;
    private final FlagValues values;
    private final String name;
    private final Path directory;

    private SettingsReader(CommandLine line, FlagValues values) {
        this.line = line;
        this.values = values;
        this.name = values.text("--name");
        this.directory = values.path("--data-dir").orElse(Path.of(name + ".etcd"));
    }

    static Request read(CommandLine line, Map<String, String> environment) {
        Optional<String> help = line.help("leme");
        if (help.isPresent()) {
            return new Request.Print(help.get());
        }
        if (line.isGiven("--version") && GoSyntax.bool(line.text("--version")).orElse(true)) {
            return new Request.Print(Release.describe());
        }
        return new Request.Start(
                new SettingsReader(line, new FlagValues(line, environment)).settings());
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
            throw new InvalidSettingsException(line.problems().stream().distinct().toList());
        }
        List<String> warnings = line.warnings().stream().distinct().toList();
        return new StoreSettings(
                cluster.orElseThrow(), member, existing, false, discovery, warnings);
    }

    private OptionalLong revisionBump() {
        if (values.given("--bump-revision").isEmpty()) {
            return OptionalLong.empty();
        }
        long bump = GoSyntax.integer(values.text("--bump-revision")).orElse(-1);
        if (bump < 0 || bump > Long.MAX_VALUE / 2) {
            values.problem("--bump-revision", "is not a number from 0 to 2^62");
        }
        return OptionalLong.of(bump);
    }

    private MemberSettings member(long id, Urls urls) {
        MaintenanceFlags maintenance = new MaintenanceFlags(values);
        Security security = security(urls);
        return new MemberSettings(
                id,
                name,
                directory,
                values.path("--wal-dir"),
                values.isOn("--force-new-cluster"),
                revisionBump(),
                urls,
                new UrlFlags(values).listeners(),
                security,
                progressInterval(),
                new TelemetryFlags(values).telemetry(),
                retention(),
                fsync(),
                connections(),
                maintenance.authentication(),
                maintenance.maintenance(),
                ArchiveSettings.of(values),
                FollowSettings.of(values, urls, security),
                new Reconfiguration(
                        values.isOn("--strict-reconfig-check"),
                        Math.clamp(values.number("--max-learners"), 0, Integer.MAX_VALUE),
                        values.isOn("--odd-voters")));
    }

    private LogRetention retention() {
        return new LogRetention(
                Math.max(values.naturalOrDefault("--snapshot-count"), FEWEST_ENTRIES_PER_FLUSH),
                values.natural("--snapshot-catchup-entries"));
    }

    private boolean fsync() {
        boolean unsafe = values.isOn("--unsafe-no-fsync");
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
                values.naturalOrDefault("--max-concurrent-streams"),
                values.duration("--grpc-keepalive-min-time"),
                values.duration("--grpc-keepalive-interval"),
                values.duration("--grpc-keepalive-timeout"),
                values.isOn("--enable-grpc-gateway"),
                values.duration("--warning-unary-request-duration"));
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
        Optional<String> writer = values.given("--writer-identity");
        if (writer.isPresent() && client.flatMap(PortTlsSettings::trustedAuthority).isEmpty()) {
            values.problem(
                    "--writer-identity needs client TLS with --trusted-ca-file,"
                            + " because writers are known by their certificate");
        }
        if (writer.isEmpty()) {
            values.warnNoEffect("--operator-identity", "there is no --writer-identity");
        }
        var security =
                new Security(
                        client,
                        peer,
                        writer,
                        values.given("--operator-identity").filter(_ -> writer.isPresent()),
                        values.isOn("--client-cert-auth")
                                && client.filter(PortTlsSettings::requiresClientCertificates)
                                        .isPresent());
        new PeerPortCheck(security, urls)
                .bypass()
                .ifPresent(why ->
                        values.warn(
                                "--writer-identity", "can be bypassed on the peer port, " + why));
        return security;
    }

    private Duration progressInterval() {
        Duration interval = values.durationOrDefault("--watch-progress-notify-interval");
        if (interval.compareTo(SHORTEST_PROGRESS_INTERVAL) >= 0) {
            return interval;
        }
        values.warn("--watch-progress-notify-interval", "is too short: 100ms is used");
        return SHORTEST_PROGRESS_INTERVAL;
    }
}
