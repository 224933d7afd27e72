package io.leme.testbed.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.tls.Identity;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Settings;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("server")
class ApiCallerTest {
    /// The number of requests that a connection of the server may have in flight.
    private static final int MAX_STREAMS = 2;

    @TempDir private Path directory;

    private PkiDirectory keys;
    private final AtomicInteger accepted = new AtomicInteger();
    private LocalTlsServer server;

    @BeforeEach
    void start() throws IOException {
        keys = PkiDirectory.open(directory, Clock.systemUTC(), new SecureRandom());
        server = http2Server(keys);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private LocalTlsServer http2Server(PkiDirectory issuer) throws IOException {
        var settings = new Http2Settings().maxConcurrentStreams(MAX_STREAMS);
        return new LocalTlsServer(
                HttpProtocol.HTTP_2,
                issuer,
                pipeline -> {
                    accepted.incrementAndGet();
                    pipeline.addLast(
                            Http2FrameCodecBuilder.forServer().initialSettings(settings).build(),
                            new Http2Answers());
                });
    }

    @Test
    void aRequestHasMethodPathTokenAndBody() throws Exception {
        ApiEndpoint anonymous = server.endpoint();
        var endpoint =
                new ApiEndpoint(
                        anonymous.name(),
                        anonymous.url().resolve("/prefix"),
                        anonymous.trust(),
                        Optional.empty(),
                        Map.of());
        try (ApiCaller caller = endpoint.withToken("secret").connect()) {
            assertThat(caller.call(OutgoingRequest.post("/pods", "{}"), 200).text())
                    .isEqualTo("POST /prefix/pods Bearer secret {}");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClientCertificateMayHaveAKeyOfTheOldFormats(CertificateProfile.KeyKind kind)
            throws Exception {
        var profile =
                switch (kind) {
                    case EC -> CertificateProfile.client("someone");
                    case RSA -> CertificateProfile.person("someone");
                };
        IdentityFiles files = keys.identity("someone", profile);
        String key = oldFormat(files.read());
        assertThat(key).contains("BEGIN " + kind + " PRIVATE KEY");
        Files.writeString(directory.resolve("old.key"), key);
        String kubeconfig =
                """
                current-context: c
                contexts: [{name: c, context: {cluster: c, user: u}}]
                clusters: [{name: c, cluster: {server: "%s", certificate-authority: ca.crt}}]
                users: [{name: u, user: {client-certificate: someone.crt, client-key: old.key}}]
                """
                        .formatted(server.endpoint().url());
        var endpoint = ApiEndpoint.read(Files.writeString(directory.resolve("config"), kubeconfig));

        try (ApiCaller caller = open(endpoint, 1)) {
            assertThat(get(caller, 0, "/client").await(200)).isEqualTo("CN=someone");
        }
    }

    /// The key as OpenSSL and Go write it: one of an elliptic curve contains the public key.
    private static String oldFormat(Identity identity) throws IOException {
        Object key = identity.key();
        if (key instanceof ECPrivateKey curveKey) {
            byte[] publicKey = identity.certificate().getPublicKey().getEncoded();
            var encoded =
                    new org.bouncycastle.asn1.sec.ECPrivateKey(
                            256,
                            curveKey.getS(),
                            SubjectPublicKeyInfo.getInstance(publicKey).getPublicKeyData(),
                            SECObjectIdentifiers.secp256r1);
            key = new PemObject("EC PRIVATE KEY", encoded.getEncoded());
        }
        var text = new StringWriter();
        try (var pem = new JcaPEMWriter(text)) {
            pem.writeObject(key);
        }
        return text.toString();
    }

    @Test
    void aResponseMayBeLargerThanTheWindow() throws Exception {
        try (ApiCaller caller = open(server.endpoint(), 1)) {
            assertThat(get(caller, 0, "/large").await(200)).hasSize(Http2Answers.LARGE_BYTES);
        }
    }

    @Test
    void slotsOfOneConnectionAreAnsweredInAnyOrder() throws Exception {
        try (ApiCaller caller = open(server.endpoint(), 2)) {
            SentRequest first = get(caller, 0, "/wait");
            SentRequest second = get(caller, 1, "/next");

            assertThat(second.await(200)).startsWith("GET /next");
            assertThat(first.await(200)).isEqualTo("waited");
            assertThat(accepted).hasValue(1);
        }
    }

    @Test
    void requestsAboveTheLimitOfTheServerWait() throws Exception {
        int slots = 4 * MAX_STREAMS;
        try (ApiCaller caller = open(server.endpoint(), slots)) {
            // The settings of the server have arrived with this response.
            var _ = get(caller, 0, "/first").await(200);
            SentRequest[] all = new SentRequest[slots];
            for (int slot = 0; slot < slots; slot++) {
                all[slot] = get(caller, slot, "/" + slot);
            }
            for (int slot = 0; slot < slots; slot++) {
                assertThat(all[slot].await(200)).startsWith("GET /" + slot);
            }
        }
    }

    @Test
    void aRequestThatTimesOutFreesItsStream() throws Exception {
        try (ApiCaller caller = server.endpoint().connect()) {
            var _ = get(caller, 0, "/first").await(200);
            for (int i = 0; i <= MAX_STREAMS; i++) {
                ApiResponse late =
                        caller.attempt(OutgoingRequest.get("/never"), Duration.ofMillis(20));
                assertThat(late.status()).isZero();
                assertThat(late.toString()).contains("stopped waiting");
            }

            assertThat(get(caller, 0, "/next").await(200)).startsWith("GET /next");
            assertThat(accepted).hasValue(1);
        }
    }

    @Test
    void aResetFailsOneRequest() throws Exception {
        try (ApiCaller caller = open(server.endpoint(), 1)) {
            assertThatThrownBy(() -> get(caller, 0, "/reset").await(200))
                    .hasRootCauseMessage("the server reset the stream: INTERNAL_ERROR");

            assertThat(get(caller, 0, "/next").await(200)).startsWith("GET /next");
        }
    }

    @Test
    void theEndOfTheConnectionFailsItsRequests() throws Exception {
        try (ApiCaller caller = open(server.endpoint(), 1)) {
            assertThatThrownBy(() -> get(caller, 0, "/close").await(200))
                    .hasRootCauseMessage("the connection was closed");
            assertThatThrownBy(() -> get(caller, 0, "/next").await(200))
                    .hasMessageContainingAll("no response", "closed");
        }
    }

    @Test
    void aClosedConnectionIsReplacedOnceForAllItsSlots() throws Exception {
        try (ApiCaller caller = open(server.endpoint(), 2).reconnecting()) {
            for (int closes = 1; closes <= 2; closes++) {
                assertThatThrownBy(() -> get(caller, 0, "/close").await(200))
                        .hasRootCauseMessage("the connection was closed");
                SentRequest first = get(caller, 0, "/first");
                SentRequest second = get(caller, 1, "/second");

                assertThat(first.await(200)).startsWith("GET /first");
                assertThat(second.await(200)).startsWith("GET /second");
                assertThat(accepted).hasValue(1 + closes);
            }
        }
    }

    @Test
    void aServerWithAnotherCertificateIsRefused() throws Exception {
        PkiDirectory others =
                PkiDirectory.open(
                        directory.resolve("others"), Clock.systemUTC(), new SecureRandom());
        try (var other = http2Server(others)) {
            ApiEndpoint endpoint = other.endpoint();
            var mistaken =
                    new ApiEndpoint(
                            endpoint.name(),
                            endpoint.url(),
                            server.endpoint().trust(),
                            Optional.empty(),
                            Map.of());

            assertThatThrownBy(() -> open(mistaken, 1))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("the TLS handshake failed");
        }
    }

    @Test
    void http1IsSpokenOnlyIfWanted() throws Exception {
        try (var old = http1Server()) {
            assertThatThrownBy(() -> open(old.endpoint(), 1)).isInstanceOf(IOException.class);

            try (ApiCaller caller = old.endpoint().connect(HttpProtocol.HTTP_1_1, 1, 1)) {
                assertThat(get(caller, 0, "/a").await(200)).isEqualTo("GET /a ");
                assertThat(get(caller, 0, "/b").await(200)).isEqualTo("GET /b ");
            }
        }
    }

    private LocalTlsServer http1Server() throws IOException {
        return new LocalTlsServer(
                HttpProtocol.HTTP_1_1,
                keys,
                pipeline ->
                        pipeline.addLast(
                                new HttpServerCodec(),
                                new HttpObjectAggregator(1 << 20),
                                new Http1Answers()));
    }

    private static ApiCaller open(ApiEndpoint endpoint, int slots)
            throws IOException, InterruptedException {
        return endpoint.connect(HttpProtocol.HTTP_2, 1, slots);
    }

    private static SentRequest get(ApiCaller caller, int slot, String path) {
        var response = new CompletableFuture<ApiResponse>();
        caller.send(slot, OutgoingRequest.get(path), Integer.MAX_VALUE, response::complete);
        return new SentRequest(response);
    }

    private record SentRequest(CompletableFuture<ApiResponse> response) {
        String await(int code) throws Exception {
            return response.get(1, TimeUnit.MINUTES).expect(code).text();
        }
    }
}
