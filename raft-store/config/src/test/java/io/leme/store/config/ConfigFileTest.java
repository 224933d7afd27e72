package io.leme.store.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.leme.store.config.PortTlsSettings.Parameters;
import io.leme.store.config.StoreSettings.Request;
import io.leme.store.tls.ClientCertificateRules;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Settings out of a YAML file, in etcd's names.
class ConfigFileTest {
    private static final String ALL =
            """
            name: a
            data-dir: /var/lib/a
            listen-client-urls: https://127.0.0.1:1,https://127.0.0.1:2
            advertise-client-urls: https://127.0.0.1:1
            listen-peer-urls: https://127.0.0.1:3
            initial-advertise-peer-urls: https://127.0.0.1:3
            initial-cluster: a=https://127.0.0.1:3
            heartbeat-interval: 200
            election-timeout: 2000
            strict-reconfig-check: false
            watch-progress-notify-interval: 5000000000
            experimental-max-learners: 2
            grpc-keepalive-min-time: 7s
            log-outputs: [stderr]
            discovery-fallback: exit
            wal-dir:
            cipher-suites: [TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256]
            client-transport-security:
              cert-file: PEM
              key-file: PEM
              trusted-ca-file: PEM
              client-cert-auth: true
              allowed-cn: [client]
            peer-transport-security:
              cert-file: PEM
              key-file: PEM
              trusted-ca-file: PEM
              client-cert-auth: true
              allowed-hostname: [a, b]
            """;

    @TempDir Path directory;

    @Test
    void aFileHoldsAllSettingsAndFlagsBesideItDoNotCount() throws IOException {
        Path pem = Files.createFile(directory.resolve("some.pem"));
        StoreSettings settings = start(ALL.replace("PEM", pem.toString()));

        MemberSettings member = settings.member();
        assertThat(member.name()).isEqualTo("a");
        assertThat(member.dataDirectory()).isEqualTo(Path.of("/var/lib/a"));
        assertThat(member.urls().listenClient())
                .containsExactly(
                        URI.create("https://127.0.0.1:1"), URI.create("https://127.0.0.1:2"));
        assertThat(member.watchProgressInterval()).isEqualTo(Duration.ofSeconds(5));
        assertThat(member.connections().shortestPing()).isEqualTo(Duration.ofSeconds(7));
        assertThat(member.reconfiguration())
                .isEqualTo(new MemberSettings.Reconfiguration(false, 2, false));
        assertThat(settings.cluster().heartbeatInterval()).isEqualTo(Duration.ofMillis(200));
        Parameters parameters =
                new Parameters(
                        SettingsFixture.USUAL_TLS.protocols(),
                        List.of("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"));
        assertThat(member.security().client())
                .contains(
                        new PortTlsSettings(
                                pem,
                                pem,
                                new PortTlsSettings.Trust.Authority(pem),
                                new ClientCertificateRules(
                                        Optional.empty(), List.of("client"), List.of()),
                                parameters,
                                Optional.empty()));
        assertThat(member.security().peer())
                .contains(
                        new PortTlsSettings(
                                pem,
                                pem,
                                new PortTlsSettings.Trust.Authority(pem),
                                new ClientCertificateRules(
                                        Optional.empty(), List.of(), List.of("a", "b")),
                                parameters,
                                Optional.empty()));
        assertThat(settings.warnings())
                .anyMatch(warning -> warning.startsWith("--config-file: settings come from"));
    }

    @Test
    void unknownNamesAreListedInOneWarning() throws IOException {
        StoreSettings settings =
                start(
                        """
                        proxy: 'off'
                        proxy-failure-wait: 5000
                        nmae:
                        rancher: {a: b}
                        peer-transport-security: {ca-file: x, cert-file: null, auto-tls: no}
                        """);

        assertThat(settings.member()).isEqualTo(SettingsFixture.parse().member());
        assertThat(settings.warnings())
                .last()
                .asString()
                .endsWith("proxy-failure-wait, nmae, rancher, peer-transport-security.ca-file");
    }

    @Test
    void aFileMayBeSavedInOtherWays() throws IOException {
        MemberSettings expected = start("name: é\nsnapshot-count: 20000\n").member();

        for (String text :
                List.of(
                        "\uFEFFname: é\r\nsnapshot-count: 20_000\r\n",
                        "---\nName:\té\t# a tab\nsnapshot-count: 2e+04\n---\n",
                        "{\n\t\"name\": \"é\",\n\t\"snapshot-count\": \"20000\"\n}",
                        "name: a\nname: é\nsnapshot-count: 0x4e20\ndata-dir: ''\nwal-dir: ~")) {
            assertThat(start(text).member()).as(text).isEqualTo(expected);
        }
        byte[] wide = "name: é\nsnapshot-count: 20000\n".getBytes(StandardCharsets.UTF_16);
        assertThat(start(wide).member()).isEqualTo(expected);
        assertThat(start("name: 2024-01-31").member().name()).isEqualTo("2024-01-31");
    }

    @Test
    void aTextStaysAsItIsTyped() throws IOException {
        for (String name : List.of("no", "0123", "1e3", "1.10")) {
            assertThat(start("name: " + name).member().name()).isEqualTo(name);
        }
    }

    @Test
    void aSecondDocumentIsRefused() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start("name: a\n---\nclient-cert-auth: true"))
                .withMessageContaining("has a second document");
    }

    @Test
    void sectionsForSocketsAndDiscoveryAreRead() throws IOException {
        StoreSettings settings =
                start(
                        """
                        socket-options: {reuse-port: true}
                        experimental-snapshot-catch-up-entries: 7
                        discovery-config:
                          token: t
                          client:
                            endpoints: ['a:1', 'http://b:2']
                            dial-timeout: 1000000000
                            secure: {insecure-transport: false}
                            auth: {username: u, password: p}
                        """);

        assertThat(settings.member().listeners().reusePort()).isTrue();
        assertThat(settings.member().retention().catchUpEntries()).isEqualTo(7);
        assertThat(settings.discovery())
                .contains(
                        new DiscoverySettings.V3(
                                List.of(URI.create("https://a:1"), URI.create("http://b:2")),
                                "t",
                                new DiscoverySettings.Tls(Optional.empty(), Optional.empty(), true),
                                Optional.of(new DiscoverySettings.Login("u", "p")),
                                Duration.ofSeconds(6)));
    }

    @Test
    void everyProblemOfAFileIsNamed() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(
                        () -> start("name: {a: b}\nheartbeat-interval: fast\nsocket-options: 1"))
                .withMessageContaining("a section in place of the value of name")
                .withMessageContaining("heartbeat-interval")
                .withMessageContaining("holds no settings in socket-options");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    name: a~~Heartbeat-Interval: fast | leme.yaml line 3)
                    peer-transport-security:~  auto-tls: perhaps | leme.yaml line 2)
                    name: a~listen-client-urls: nowhere | leme.yaml line 2)
                    name: a~socket-options: 1 | leme.yaml line 2 holds no settings
                    name: a~discovery-password: *hunter2 | line 2: found undefined alias
                    name: a~discovery-password: !hunter2 | line 2: could not determine
                    """)
    void aProblemHasItsLineAndNoPassword(String text, String place) {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start(text.replace('~', '\n')))
                .withMessageContaining(place)
                .withMessageNotContaining("hunter2");
    }

    @Test
    void whatIsNoFileOfSettingsIsRefused() {
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start("- a\n- b\n"))
                .withMessageContaining("holds no settings");
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() -> start("name: [a\n"))
                .withMessageContaining("is not valid YAML");
        assertThatExceptionOfType(InvalidSettingsException.class)
                .isThrownBy(() ->
                        StoreSettings.parse(
                                List.of("--config-file=" + directory.resolve("none")), Map.of()))
                .withMessageContaining("cannot be read");
    }

    private StoreSettings start(String yaml) throws IOException {
        return start(yaml.getBytes(StandardCharsets.UTF_8));
    }

    private StoreSettings start(byte[] yaml) throws IOException {
        Path file = Files.write(directory.resolve("leme.yaml"), yaml);
        Request request =
                StoreSettings.parse(List.of("--name=other", "--config-file=" + file), Map.of());
        return ((Request.Start) request).settings();
    }
}
