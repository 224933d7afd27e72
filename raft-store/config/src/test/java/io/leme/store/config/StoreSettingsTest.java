package io.leme.store.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.leme.common.cli.FlagSpec;
import io.leme.common.cli.StoreCommands;
import io.leme.store.config.MemberSettings.LogFormat;
import io.leme.store.config.MemberSettings.LogLevel;
import io.leme.store.config.MemberSettings.Telemetry;
import io.leme.store.config.MemberSettings.Tracing;
import io.leme.store.config.StoreSettings.Request;
import io.leme.store.tls.ClientCertificateRules;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreSettingsTest {
    private static final String THREE =
            "a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380";

    @TempDir Path directory;

    @Test
    void withoutFlagsEveryDefaultIsEtcds() {
        StoreSettings settings = start();

        assertThat(settings.member().name()).isEqualTo("default");
        assertThat(settings.member().dataDirectory()).isEqualTo(Path.of("default.etcd"));
        assertThat(settings.member().urls().listenClient())
                .containsExactly(URI.create("http://localhost:2379"));
        assertThat(settings.member().urls().advertiseClient())
                .containsExactly(URI.create("http://localhost:2379"));
        assertThat(settings.member().urls().listenPeers())
                .containsExactly(URI.create("http://localhost:2380"));
        assertThat(settings.member().urls().peer())
                .containsExactly(URI.create("http://localhost:2380"));
        assertThat(settings.member().watchProgressInterval()).isEqualTo(Duration.ofMinutes(10));
        assertThat(settings.member().telemetry().logLevel()).isEqualTo(LogLevel.INFO);
        assertThat(settings.member().security()).isEqualTo(SettingsFixture.NO_SECURITY);
        assertThat(settings.cluster().token()).isEqualTo("etcd-cluster");
        assertThat(settings.cluster().heartbeatInterval()).isEqualTo(Duration.ofMillis(100));
        assertThat(settings.cluster().electionTimeout()).isEqualTo(Duration.ofSeconds(1));
        assertThat(settings.cluster().maxTxnOps()).isEqualTo(128);
        assertThat(settings.cluster().maxRequestBytes()).isEqualTo(1_572_864);
        assertThat(settings.existing()).isFalse();
    }

    /// The ids that etcd itself logs when it is started without flags.
    @Test
    void theSameFlagsGiveEtcdsOwnIds() {
        StoreSettings settings = start();

        assertThat(Long.toHexString(settings.member().id())).isEqualTo("8e9e05c52164694d");
        assertThat(Long.toHexString(settings.cluster().clusterId())).isEqualTo("cdf818194e3a8c32");
    }

    @Test
    void aValueFollowsItsFlagOrAnEqualsSign() {
        assertThat(start("--name", "x").member().name()).isEqualTo("x");
        assertThat(start("--name=x").member().name()).isEqualTo("x");
        assertThat(start("-name", "x").member().name()).isEqualTo("x");
    }

    @Test
    void everyMemberFlagReachesItsSetting() {
        StoreSettings settings =
                start(
                        "--name=b",
                        "--data-dir=/data",
                        "--listen-client-urls=http://127.0.0.1:1,http://127.0.0.1:2",
                        "--advertise-client-urls=http://10.0.0.2:1",
                        "--listen-peer-urls=http://127.0.0.1:3",
                        "--initial-advertise-peer-urls=http://10.0.0.2:2380",
                        "--initial-cluster=" + THREE,
                        "--initial-cluster-state=existing",
                        "--watch-progress-notify-interval=1m30s",
                        "--log-level=debug",
                        "--log-format=json",
                        "--metrics=extensive",
                        "--experimental-enable-distributed-tracing",
                        "--experimental-distributed-tracing-address=collector:4317",
                        "--experimental-distributed-tracing-service-name=state",
                        "--distributed-tracing-instance-id=one",
                        "--distributed-tracing-sampling-rate=1000");

        assertThat(settings.member().name()).isEqualTo("b");
        assertThat(settings.member().dataDirectory()).isEqualTo(Path.of("/data"));
        assertThat(settings.member().urls().listenClient()).hasSize(2);
        assertThat(settings.member().urls().advertiseClient())
                .containsExactly(URI.create("http://10.0.0.2:1"));
        assertThat(settings.member().urls().listenPeers())
                .containsExactly(URI.create("http://127.0.0.1:3"));
        assertThat(settings.member().watchProgressInterval()).isEqualTo(Duration.ofSeconds(90));
        assertThat(settings.member().telemetry())
                .isEqualTo(
                        new Telemetry(
                                LogLevel.DEBUG,
                                LogFormat.JSON,
                                LogOutputs.DEFAULT,
                                true,
                                Optional.of(
                                        new Tracing(
                                                "collector:4317",
                                                "state",
                                                Optional.of("one"),
                                                1_000))));
        assertThat(settings.existing()).isTrue();
        assertThat(settings.cluster().members()).hasSize(3);
        assertThat(settings.cluster().members())
                .anyMatch(member ->
                        member.id() == settings.member().id() && member.name().equals("b"));
    }

    @Test
    void everyClusterFlagReachesItsSettingAndTheFingerprint() {
        String before = start().cluster().fingerprint();
        List<String> flags =
                List.of(
                        "--initial-cluster-token=other",
                        "--heartbeat-interval=50",
                        "--election-timeout=2000",
                        "--max-txn-ops=10",
                        "--max-request-bytes=1000");

        for (String flag : flags) {
            assertThat(start(flag).cluster().fingerprint()).as(flag).isNotEqualTo(before);
        }
        assertThat(start("--name=default").cluster().fingerprint()).isEqualTo(before);
        assertThat(start(flags.toArray(String[]::new)).cluster())
                .extracting(
                        ClusterSettings::token,
                        ClusterSettings::heartbeatInterval,
                        ClusterSettings::electionTimeout,
                        ClusterSettings::maxTxnOps,
                        ClusterSettings::maxRequestBytes)
                .containsExactly("other", Duration.ofMillis(50), Duration.ofSeconds(2), 10, 1000);
    }

    @Test
    void aFlagBeatsItsEnvironmentVariable() {
        Map<String, String> environment =
                Map.of("ETCD_NAME", "from-environment", "ETCD_MAX_TXN_OPS", "7");

        StoreSettings settings = start(environment, "--name=from-flag");

        assertThat(settings.member().name()).isEqualTo("from-flag");
        assertThat(settings.cluster().maxTxnOps()).isEqualTo(7);
    }

    @Test
    void anEmptyVariableIsNone() {
        Map<String, String> environment =
                Map.of("ETCD_NAME", "", "ETCD_MAX_TXN_OPS", "", "ETCD_DISCOVERY", "");

        assertThat(start(environment)).isEqualTo(start());
    }

    /// What kubeadm writes into the manifest of an etcd, old spellings and new.
    @Test
    void kubeadmsFlagsAreTaken() {
        StoreSettings settings =
                start(
                        "--experimental-initial-corrupt-check=true",
                        "--experimental-watch-progress-notify-interval=5s",
                        "--feature-gates=InitialCorruptCheck=true",
                        "--listen-metrics-urls=http://127.0.0.1:2381",
                        "--snapshot-count=20000");

        assertThat(settings.member().watchProgressInterval()).isEqualTo(Duration.ofSeconds(5));
        assertThat(settings.member().urls().listenMetrics())
                .containsExactly(URI.create("http://127.0.0.1:2381"));
        assertThat(settings.member().retention())
                .isEqualTo(new MemberSettings.LogRetention(20_000, 5_000));
        assertThat(settings.member().maintenance().hashChecks().initial()).isTrue();
        assertThat(settings.warnings()).isEmpty();
    }

    @Test
    void theInitialCheckIsEnabledInEverySpelling(@TempDir Path folder) throws IOException {
        Path flag =
                Files.writeString(folder.resolve("a"), "experimental-initial-corrupt-check: true");
        Path gate =
                Files.writeString(folder.resolve("b"), "feature-gates: InitialCorruptCheck=true");
        Predicate<StoreSettings> checks = it -> it.member().maintenance().hashChecks().initial();

        assertThat(
                        List.of(
                                start("--initial-corrupt-check"),
                                start("-experimental-initial-corrupt-check=1"),
                                start(
                                        "--feature-gates",
                                        "LeaseCheckpoint=true, InitialCorruptCheck = True"),
                                start(
                                        "--feature-gates=InitialCorruptCheck=true",
                                        "--feature-gates=CompactHashCheck=true"),
                                start("--feature-gates=AllAlpha=true"),
                                start("--config-file=" + flag),
                                start("--config-file=" + gate),
                                start(Map.of("ETCD_EXPERIMENTAL_INITIAL_CORRUPT_CHECK", "true")),
                                start(Map.of("ETCD_FEATURE_GATES", "InitialCorruptCheck=true"))))
                .allMatch(checks);
        assertThat(
                        List.of(
                                start(),
                                start("--feature-gates=InitialCorruptCheck=false,AllAlpha=true")))
                .noneMatch(checks);
        assertThat(start("--feature-gates=Other=true").warnings())
                .containsExactly("--feature-gates=Other=true has no effect");
    }

    @Test
    void theV2ApiOfOldEnvironmentFilesIsWarnedOf() {
        assertThat(start(Map.of("ETCD_ENABLE_V2", "True")).warnings())
                .containsExactly(
                        "--enable-v2=True has no effect: there is no v2 API, as in etcd 3.6");
    }

    @Test
    void withoutSyncsTheLogSaysThatWritesCanBeLost() {
        assertThat(start("--unsafe-no-fsync=false").member().fsync()).isTrue();
        assertThat(start("--unsafe-no-fsync=false").warnings()).isEmpty();

        StoreSettings unsafe = start("--unsafe-no-fsync");

        assertThat(unsafe.member().fsync()).isFalse();
        assertThat(unsafe.warnings())
                .singleElement()
                .asString()
                .contains("WRITES THAT WERE ACKNOWLEDGED CAN BE LOST");
    }

    @Test
    void anUnknownVariableIsWarnedOf() {
        StoreSettings settings = start(Map.of("ETCD_SERVICE_HOST", "10.0.0.9", "HOME", "/root"));

        assertThat(settings.warnings())
                .containsExactly("unrecognized environment variable ETCD_SERVICE_HOST");
    }

    @Test
    void theProgressIntervalIsKnownUnderItsOldNameToo() {
        StoreSettings settings = start("--experimental-watch-progress-notify-interval=5s");

        assertThat(settings.member().watchProgressInterval()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void everyProblemIsNamedInOneMessage() {
        List<String> expected =
                List.of(
                        "unknown flag --no-such-flag",
                        "unknown flag --another",
                        "'stray' is not a valid flag",
                        "--max-txn-ops: 'none' is not a number from 0 up",
                        "--election-timeout[200ms] should be at least as 5 times as"
                                + " --heartbeat-interval[100ms]",
                        "--listen-client-urls: URL scheme must be http, https, unix, or unixs:"
                                + " ftp://x:1",
                        "--initial-cluster-state: 'old' is neither 'new' nor 'existing'",
                        "--watch-progress-notify-interval: 'often' is not a duration such"
                                + " as 10m, 5s or 250ms",
                        "--log-level: 'loud' is not one of debug, info, warn, error, dpanic,"
                                + " panic, fatal");

        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() ->
                        start(
                                "--no-such-flag",
                                "--another=1",
                                "--election-timeout=200",
                                "--heartbeat-interval=100",
                                "--max-txn-ops=none",
                                "--listen-client-urls=ftp://x:1",
                                "--initial-cluster-state=old",
                                "--watch-progress-notify-interval=often",
                                "--log-level=loud",
                                "stray"))
                .satisfies(refused -> assertThat(refused.problems()).containsAll(expected))
                .withMessageStartingWith("cannot start, ")
                .withMessageContaining("\n  - unknown flag --no-such-flag");
    }

    @Test
    void aMemberMustBeNamedInItsCluster() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start("--name=d", "--initial-cluster=" + THREE))
                .withMessageContaining(
                        "couldn't find local name \"d\" in the initial cluster configuration");
    }

    @Test
    void theClusterMustKnowTheMembersOwnUrl() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start("--name=a", "--initial-cluster=" + THREE))
                .withMessageContaining("but --initial-advertise-peer-urls is");
    }

    @Test
    void httpsNeedsCertificates() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() ->
                        start(
                                "--listen-client-urls=https://127.0.0.1:1",
                                "--advertise-client-urls=https://127.0.0.1:1"))
                .withMessageContaining("https URLs need --cert-file and --key-file");
    }

    @Test
    void tracesAreOffByDefaultAndWithoutACollector() {
        String on = "--enable-distributed-tracing";
        StoreSettings nowhere = start(on, "--distributed-tracing-address=http://collector");

        assertThat(start().member().telemetry().tracing()).isEmpty();
        assertThat(nowhere.member().telemetry().tracing()).isEmpty();
        assertThat(nowhere.warnings()).singleElement().asString().contains("is not host:port");
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start(on, "--distributed-tracing-sampling-rate=1000001"))
                .withMessageContaining("'1000001' is not from 0 to 1000000");
    }

    @Test
    void rulesForCertificatesThatNobodyShowsAreNoticed() {
        StoreSettings settings =
                start("--client-crl-file=/no/such/list", "--peer-cert-allowed-cn=member");

        assertThat(settings.warnings())
                .containsExactlyInAnyOrder(
                        "--client-crl-file=/no/such/list has no effect: the URL is http:"
                                + " [http://localhost:2379]",
                        "--peer-cert-allowed-cn=member has no effect: the URL is http:"
                                + " [http://localhost:2380]");
    }

    @Test
    void tlsFlagsReachTheirSettings() throws Exception {
        Path file = Files.createFile(directory.resolve("some.pem"));

        MemberSettings.Security security =
                start(
                                "--listen-client-urls=https://127.0.0.1:1",
                                "--advertise-client-urls=https://127.0.0.1:1",
                                "--cert-file=" + file,
                                "--key-file=" + file,
                                "--trusted-ca-file=" + file,
                                "--client-cert-auth",
                                "--listen-peer-urls=https://127.0.0.1:2",
                                "--peer-cert-file=" + file,
                                "--peer-key-file=" + file,
                                "--peer-trusted-ca-file=" + file,
                                "--peer-client-cert-auth=true",
                                "--writer-identity=gateway")
                        .member()
                        .security();

        PortTlsSettings expected =
                new PortTlsSettings(
                        file,
                        file,
                        new PortTlsSettings.Trust.Authority(file),
                        ClientCertificateRules.NONE,
                        SettingsFixture.USUAL_TLS,
                        Optional.empty());
        assertThat(security.client()).contains(expected);
        assertThat(security.peer()).contains(expected);
        assertThat(security.writerIdentity()).contains("gateway");
    }

    @Test
    void versionsAndSuitesOfTlsMustFitTogether() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() ->
                        start(
                                "--tls-min-version=TLS1.3",
                                "--tls-max-version=TLS1.2",
                                "--cipher-suites=TLS_NONE"))
                .withMessageContaining("--tls-min-version is above --tls-max-version")
                .withMessageContaining("cipher suites cannot be configured")
                .withMessageContaining("unexpected TLS cipher suite TLS_NONE");
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start("--tls-min-version=TLS1.0"))
                .withMessageContaining("is not TLS1.2 or TLS1.3");
    }

    @Test
    void tokensAreSimpleOrSigned() {
        assertThat(start().member().authentication().tokens())
                .isEqualTo(new AuthTokenSettings.Simple());
        assertThat(
                        start("--auth-token=jwt,pub-key=a.pub,sign-method=ES256,ttl=1h")
                                .member()
                                .authentication()
                                .tokens())
                .isEqualTo(
                        new AuthTokenSettings.Signed(
                                java.util.Optional.of(Path.of("a.pub")),
                                java.util.Optional.empty(),
                                "ES256",
                                Duration.ofHours(1)));
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start("--auth-token=jwt,secret,ttl=soon"))
                .withMessageContaining("'secret' is not name=value")
                .withMessageContaining("jwt needs a sign-method")
                .withMessageContaining("the ttl of jwt");
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start("--auth-token=magic"))
                .withMessageContaining("'magic' is neither simple nor jwt");
    }

    @Test
    void variablesSetNeitherAliasesNorFlagsOfTheProcess() {
        var variables = Map.of("ETCD_VERSION", "1", "ETCD_IN_MEMORY", "1", "ETCD_ARCHIVE", "a");
        var start = (Request.Start) StoreSettings.parse(List.of(), variables);
        assertThat(start.settings().warnings())
                .hasSize(3)
                .allMatch(each -> each.startsWith("unrecognized environment variable"));
    }

    @Test
    void aWriterIdentityNeedsCertificatesToKnowWritersBy() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start("--writer-identity=gateway"))
                .withMessageContaining("--writer-identity needs client TLS");
    }

    @Test
    void helpNamesEveryFlagAndVersionHasEtcdsFourLines() {
        assertThat(StoreSettings.parse(List.of("--help-all"), Map.of()))
                .isInstanceOfSatisfying(
                        Request.Print.class,
                        print -> {
                            for (FlagSpec flag : StoreCommands.STORE.flags()) {
                                assertThat(print.text()).contains(flag.name());
                            }
                        });
        assertThat(StoreSettings.parse(List.of("--version"), Map.of()))
                .isInstanceOfSatisfying(
                        Request.Print.class,
                        print ->
                                assertThat(print.text().lines())
                                        .hasSize(4)
                                        .first()
                                        .isEqualTo("etcd Version: 3.7.5"));
    }

    private static StoreSettings start(String... arguments) {
        return start(Map.of(), arguments);
    }

    private static StoreSettings start(Map<String, String> environment, String... arguments) {
        Request request = StoreSettings.parse(List.of(arguments), environment);
        return ((Request.Start) request).settings();
    }
}
