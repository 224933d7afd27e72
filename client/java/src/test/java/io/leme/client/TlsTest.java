package io.leme.client;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.TlsServerCredentials;
import io.leme.client.config.TlsMaterial;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.StoreException;
import io.leme.client.fake.FakeEtcd;
import io.leme.client.fake.FakeStore;
import io.leme.client.kv.ByteSequence;
import io.leme.testbed.cluster.TestCertificates;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Clients of a server that requires client certificates.
final class TlsTest {
    private static final ByteSequence A = ByteSequence.utf8("a");

    @TempDir private Path folder;
    private TestCertificates authority;
    @AutoClose private FakeEtcd etcd;

    @BeforeEach
    void start() throws IOException {
        authority = new TestCertificates(folder);
        TestCertificates.Identity server = authority.issueForAddress("server");
        etcd =
                FakeEtcd.startSecure(
                        new FakeStore(),
                        TlsServerCredentials.newBuilder()
                                .keyManager(server.certificate().toFile(), server.key().toFile())
                                .trustManager(authority.authority().toFile())
                                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                                .build());
    }

    private LemeClient client(TlsMaterial material) {
        return client(material, Duration.ofSeconds(2));
    }

    private LemeClient client(TlsMaterial material, Duration requestTimeout) {
        return LemeClient.builder()
                .endpoints(etcd.endpoint().replace("http://", "https://"))
                .tls(material)
                .requestTimeout(requestTimeout)
                .build();
    }

    @Test
    void aClientWithATrustedCertificateIsAccepted() {
        TestCertificates.Identity own = authority.issue("client", "gateway");
        TlsMaterial material =
                TlsMaterial.trusting(authority.authority())
                        .withIdentity(own.certificate(), own.key());

        try (LemeClient client = client(material, Duration.ofMinutes(4))) {
            assertThat(client.kv().put(A, A).revision()).isEqualTo(2);
        }
    }

    @Test
    @Tag("slow")
    void aClientWithoutACertificateIsRejected() {
        try (LemeClient client = client(TlsMaterial.trusting(authority.authority()))) {
            assertThatThrownBy(() -> client.kv().get(A))
                    .isInstanceOfSatisfying(
                            StoreException.class,
                            failure -> assertThat(failure.family()).isEqualTo(ErrorFamily.NOT_NOW));
        }
        assertThat(etcd.faults().requestCount()).isZero();
    }

    @Test
    @Tag("slow")
    void aServerOfAnUntrustedAuthorityIsRejected() throws IOException {
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        TestCertificates other = new TestCertificates(elsewhere);
        TestCertificates.Identity own = authority.issue("client", "gateway");
        TlsMaterial material =
                TlsMaterial.trusting(other.authority()).withIdentity(own.certificate(), own.key());

        try (LemeClient client = client(material)) {
            assertThatThrownBy(() -> client.kv().get(A)).isInstanceOf(StoreException.class);
        }
        assertThat(etcd.faults().requestCount()).isZero();
    }

    @Test
    void missingFilesFailTheBuildOfTheClient() {
        TlsMaterial material = TlsMaterial.trusting(folder.resolve("missing.crt"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> client(material))
                .withMessageContaining("missing.crt");
    }

    @Test
    void aCertificateWithoutItsKeyIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new TlsMaterial(null, folder.resolve("x.crt"), null));
    }

    @Test
    void theVariablesOfEtcdctlAreEnoughToConnect() {
        TestCertificates.Identity own = authority.issue("client", "gateway");
        Map<String, String> variables =
                Map.of(
                        "ETCDCTL_ENDPOINTS", etcd.endpoint().replace("http://", ""),
                        "ETCDCTL_CACERT", authority.authority().toString(),
                        "ETCDCTL_CERT", own.certificate().toString(),
                        "ETCDCTL_KEY", own.key().toString());

        try (LemeClient client =
                LemeClient.builder()
                        .environment(variables)
                        .requestTimeout(Duration.ofMinutes(4))
                        .build()) {
            assertThat(client.kv().put(A, A).revision()).isEqualTo(2);
        }
    }

    @Test
    void plainTextToThePortIsNamedAsTheCause() {
        assertFailsWith(etcd.endpoint(), "this port probably expects TLS, so use https://");
    }

    @Test
    void tlsToAPlainPortIsNamedAsTheCause() throws Exception {
        try (FakeEtcd plain = FakeEtcd.start(new FakeStore())) {
            assertFailsWith(
                    plain.endpoint().replace("http", "https"),
                    "this port does not serve TLS, so use http://");
        }
    }

    @Test
    void aClosedPortIsNotTakenForOneWithTls() throws InterruptedException {
        etcd.kill();

        assertFailsWith(etcd.endpoint(), "it was refused");
    }

    @Test
    void anUnknownAuthorityAndAWrongNameAreNamedAsTheCause() throws IOException {
        String url = etcd.endpoint().replace("http", "https");
        assertFailsWith(
                url.replace("127.0.0.1", "localhost"),
                "the server's certificate is not valid for localhost");
        authority = new TestCertificates(Files.createDirectory(folder.resolve("other")));
        assertFailsWith(url, "the server's certificate is not signed by a trusted CA");
    }

    @Test
    void aPortThatStaysSilentIsNamed() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                LemeClient client =
                        LemeClient.builder()
                                .endpoints("127.0.0.1:" + silent.getLocalPort())
                                .requestTimeout(Duration.ofMillis(50))
                                .build()) {
            assertThatThrownBy(() -> client.kv().get(A))
                    .hasMessageContaining(silent.getLocalPort() + " did not answer in time");
        }
    }

    /// Repeats the request, because its timeout may expire before the client has connected.
    private void assertFailsWith(String endpoint, String reason) {
        String sentence = "the connection to " + endpoint + " failed: " + reason;
        try (LemeClient client =
                LemeClient.builder()
                        .endpoints(endpoint)
                        .tls(TlsMaterial.trusting(authority.authority()))
                        .requestTimeout(Duration.ofMillis(100))
                        .build()) {
            assertEventually(() ->
                    assertThatThrownBy(() -> client.kv().put(A, A))
                            .isInstanceOfSatisfying(
                                    StoreException.class,
                                    failure -> assertThat(failure.text()).isEqualTo(sentence)));
        }
    }
}
