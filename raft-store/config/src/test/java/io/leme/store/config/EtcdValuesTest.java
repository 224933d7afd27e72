package io.leme.store.config;

import static io.leme.store.config.SettingsFixture.parse;
import static io.leme.store.config.SettingsFixture.problems;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.config.ClusterSettings.MemberAddress;
import io.leme.store.config.LogOutputs.Rotation;
import io.leme.store.config.MemberSettings.HashChecks;
import io.leme.store.config.MemberSettings.LogLevel;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Unusual values with which etcd 3.6 starts.
class EtcdValuesTest {
    @Test
    void defaultsInOtherWordsChangeNothing() {
        String flags =
                """
                --auto-tls=False --peer-auto-tls=F --force-new-cluster=0 --enable-v2=FALSE
                --unsafe-no-fsync=f --pre-vote --initial-election-tick-advance --debug=False
                --raft-read-timeout=5000ms --backend-batch-interval=0s --version=false
                --snapshot-count=0 --auth-token-ttl=0 --max-concurrent-streams=0 --bcrypt-cost=99
                --watch-progress-notify-interval=0 --watch-progress-notify-interval=-1s
                --max-request-bytes=0x180000 --heartbeat-interval=0144 --election-timeout=1_000
                --auto-compaction-retention= --auto-compaction-retention=-1h --log-level=INFO
                --log-format= --log-outputs= --log-outputs=systemd/journal --listen-client-urls=
                --initial-cluster= --cors= --host-whitelist= --tls-min-version=
                --cipher-suites=, --distributed-tracing-sampling-rate=-1
                --distributed-tracing-address=nowhere --
                """;
        for (String flag : flags.split("\\s+")) {
            assertThat(parse(flag)).as(flag).isEqualTo(parse());
        }
    }

    @Test
    void valuesWithoutEffectAreWarnedOf() {
        String flags =
                """
                --enable-v2 --proxy=on --v=2 -vv --force --metrics=all --client-cert-auth
                --cert-file=/none --peer-trusted-ca-file=/none --auto-tls --enable-log-rotation
                """;
        for (String flag : flags.split("\\s+")) {
            assertThat(parse(flag).member()).as(flag).isEqualTo(parse().member());
            assertThat(parse(flag).warnings())
                    .singleElement()
                    .asString()
                    .contains(flag.replaceAll("^-+|=.*", ""));
        }
    }

    @Test
    void extremeNumbersAreBounded() {
        StoreSettings settings =
                parse(
                        "--max-learners=-1",
                        "--max-txn-ops=18446744073709551615",
                        "--max-request-bytes=10000000000",
                        "--watch-progress-notify-interval=1ns",
                        "--grpc-keepalive-interval=1us",
                        "--grpc-keepalive-timeout=-1s",
                        "--auto-compaction-retention=1ms");

        MemberSettings member = settings.member();
        assertThat(member.reconfiguration().maxLearners()).isZero();
        assertThat(settings.cluster().maxTxnOps()).isEqualTo(Integer.MAX_VALUE);
        assertThat(settings.cluster().maxRequestBytes()).isEqualTo(Integer.MAX_VALUE - (1 << 20));
        assertThat(member.watchProgressInterval()).isEqualTo(Duration.ofMillis(100));
        assertThat(member.connections().pingAfter()).isEqualTo(Duration.ofMillis(1));
        assertThat(member.connections().pingTimeout()).isZero();
        assertThat(member.maintenance().compaction())
                .isEqualTo(new AutoCompaction.Periodic(Duration.ofMillis(100)));
    }

    @Test
    void aRetentionIsDecimalOrADurationInBothModes() {
        assertThat(compaction("periodic", "010"))
                .isEqualTo(new AutoCompaction.Periodic(Duration.ofHours(10)));
        assertThat(compaction("periodic", "0.5h"))
                .isEqualTo(new AutoCompaction.Periodic(Duration.ofMinutes(30)));
        assertThat(compaction("revision", "1s"))
                .isEqualTo(new AutoCompaction.ByRevision(1_000_000_000));
    }

    @Test
    void listsMayHaveEmptyWordsBlanksAndRepetitions() {
        for (String members :
                List.of(
                        "default=http://localhost:2380,b=http://b:1,",
                        ",default=http://localhost:2380,,b=http://b:1",
                        "default=http://localhost:2380, b=http://b:1 ,\n")) {
            assertThat(parse("--initial-cluster=" + members).cluster().members())
                    .extracting(MemberAddress::name)
                    .containsExactlyInAnyOrder("default", "b");
        }
        assertThat(parse("--listen-peer-urls=http://a:1, http://b:1,http://a:1,").member().urls())
                .extracting(MemberSettings.Urls::listenPeers)
                .isEqualTo(List.of(URI.create("http://a:1"), URI.create("http://b:1")));
        assertThat(
                        problems(
                                "--initial-cluster=default=http://localhost:2380,b=http://localhost:2380"))
                .containsExactly("--initial-cluster: has the duplicate URL http://localhost:2380");
    }

    @Test
    void aUrlNamesAHostOrAFile() {
        List<SocketUrl> sockets =
                parse(
                                "--listen-metrics-urls=http://etcd_1:1,http://[::1]:0,"
                                        + "unix:///run/a b.sock,unix://name:2379,unix:here")
                        .member()
                        .urls()
                        .listenMetrics()
                        .stream()
                        .map(SocketUrl::new)
                        .toList();

        assertThat(sockets)
                .map(url ->
                        url.unixPath().map(Path::toString).orElse(url.host() + " " + url.port()))
                .containsExactly("etcd_1 1", "::1 0", "/run/a b.sock", "name:2379", "here");
        assertThat(problems("--listen-metrics-urls=http://a,http://a:70000,http://a:1/b"))
                .hasSize(3);
    }

    @Test
    void theOwnEntryOfTheClusterMayDifferFromTheAdvertisedUrl() {
        String members = "--initial-cluster=default=http://127.0.0.2:2380,b=http://b:1";
        List<URI> listed = List.of(URI.create("http://127.0.0.2:2380"));

        assertThat(parse(members, "--listen-peer-urls=http://0.0.0.0:2380").member().urls().peer())
                .isEqualTo(listed);
        assertThat(parse(members, "--initial-cluster-state=existing").member().urls().peer())
                .isEqualTo(listed);
        assertThat(parse("--initial-cluster=default=http://127.0.0.1:2380").member().urls().peer())
                .containsExactly(URI.create("http://127.0.0.1:2380"));
        assertThat(parse("--name=a", "--initial-cluster=default=http://localhost:2380"))
                .isEqualTo(parse("--name=a"));
        assertThat(problems(members)).singleElement().asString().contains("but --initial-adv");
    }

    @Test
    void aRestartNeedsNoValidMembersAndNoDiscovery(@TempDir Path directory) throws IOException {
        String data = "--data-dir=" + directory;
        String[] flags = {data, "--initial-cluster=a=b", "--discovery-srv=leme.test"};
        assertThat(problems(flags)).anyMatch(line -> line.startsWith("multiple discovery or"));

        MemberDirectory.mark(directory, parse(data));

        assertThat(parse(flags).discovery()).isEmpty();
        assertThat(parse(flags).cluster()).isEqualTo(parse(data).cluster());
    }

    @Test
    void aDirectoryOfEtcdNeedsNoValidMembers(@TempDir Path directory) throws IOException {
        Files.createFile(Files.createDirectories(directory.resolve("member/snap")).resolve("db"));

        assertThat(parse("--data-dir=" + directory, "--initial-cluster=a=b").warnings())
                .singleElement()
                .asString()
                .startsWith("--initial-cluster has no effect");
    }

    @Test
    void levelsAboveErrorShowErrors() {
        for (String level : List.of("dpanic", "panic", "fatal", "ERROR", "Fatal")) {
            assertThat(parse("--log-level=" + level).member().telemetry().logLevel())
                    .isEqualTo(LogLevel.ERROR);
        }
    }

    @Test
    void theLogHasOutputsAndRotation() {
        String outputs = "--log-outputs=stdout,/var/log/a.log,file:///b.log";
        String rotation = "--log-rotation-config-json=";
        String json = "{\"MaxSize\":5,\"maxage\":null,\"maxbackups\":3,\"compress\":true}";

        assertThat(parse(outputs, "--enable-log-rotation", rotation + json).member().telemetry())
                .extracting(MemberSettings.Telemetry::logOutputs)
                .isEqualTo(
                        new LogOutputs(
                                false,
                                true,
                                List.of(Path.of("/var/log/a.log"), Path.of("/b.log")),
                                Optional.of(new Rotation(5 << 20, Duration.ZERO, 3, false, true))));
        for (String wrong : List.of("{", "[]", "{\"maxsize\":\"5\"}")) {
            assertThat(problems(outputs, "--enable-log-rotation", rotation + wrong))
                    .singleElement()
                    .asString()
                    .contains("is not JSON");
        }
    }

    @Test
    void tokensMayBeOffOrHaveUnknownOptions() {
        assertThat(parse("--auth-token=").member().authentication().tokens())
                .isEqualTo(new AuthTokenSettings.None());
        assertThat(parse("--auth-token=simple,ttl=1m").member()).isEqualTo(parse().member());

        StoreSettings signed = parse("--auth-token=jwt,sign-method=RS256,pub-key=,ttl=,kid=a,");

        assertThat(signed.member().authentication().tokens())
                .isEqualTo(
                        new AuthTokenSettings.Signed(
                                Optional.empty(),
                                Optional.empty(),
                                "RS256",
                                Duration.ofMinutes(5)));
        assertThat(signed.warnings()).containsExactly("--auth-token: 'kid' is not a jwt option");
    }

    @Test
    void hashesAreCheckedAfterWritesAndOtherwiseOnlyOnRequest() {
        Optional<Duration> never = Optional.empty();
        Optional<Duration> minute = Optional.of(Duration.ofMinutes(1));
        Optional<Duration> usual = Optional.of(Duration.ofHours(6));

        assertThat(hashChecks("--compact-hash-check-time=1s"))
                .isEqualTo(new HashChecks(false, usual, true, never));
        assertThat(hashChecks("--corrupt-check-time=0").current()).isEmpty();
        assertThat(hashChecks("--feature-gates=CompactHashCheck=false").compaction()).isEmpty();
        assertThat(hashChecks("--experimental-corrupt-check-time=1m"))
                .isEqualTo(new HashChecks(false, minute, false, never));
        assertThat(hashChecks("--experimental-compact-hash-check-enabled"))
                .isEqualTo(
                        hashChecks("--feature-gates=LeaseCheckpoint=false,CompactHashCheck=true"))
                .isEqualTo(new HashChecks(false, usual, true, minute));
    }

    private static HashChecks hashChecks(String flag) {
        return parse(flag).member().maintenance().hashChecks();
    }

    private static AutoCompaction compaction(String mode, String retention) {
        return parse("--auto-compaction-mode=" + mode, "--auto-compaction-retention=" + retention)
                .member()
                .maintenance()
                .compaction();
    }
}
