package io.leme.gateway.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.leme.common.net.ConnectionFailure;
import io.leme.common.tls.Identity;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Both libraries verify a server alike. The server answers with the name of its client.
final class TlsLibraryTest {
    private static List<X509Certificate> authority;
    private static List<X509Certificate> otherAuthority;
    private static Identity identity;
    private static HttpsServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        var keys = PkiDirectory.open(folder.resolve("own"), Clock.systemUTC(), new SecureRandom());
        var other =
                PkiDirectory.open(folder.resolve("other"), Clock.systemUTC(), new SecureRandom());
        authority = PemFiles.certificates(keys.authorityCertificate());
        otherAuthority = PemFiles.certificates(other.authorityCertificate());
        identity =
                keys.identity(
                                "both",
                                CertificateProfile.peer(
                                        "both", List.of("127.0.0.1", "right.localhost")))
                        .read();

        server =
                HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(ClientTls.trusting(authority, Optional.of(identity))) {
                    @Override
                    public void configure(HttpsParameters parameters) {
                        var required = getSSLContext().getDefaultSSLParameters();
                        required.setNeedClientAuth(true);
                        parameters.setSSLParameters(required);
                    }
                });
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        String client =
                                ((HttpsExchange) exchange)
                                        .getSSLSession()
                                        .getPeerPrincipal()
                                        .getName();
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(client.getBytes(StandardCharsets.UTF_8));
                    }
                });
        server.start();
    }

    @AfterAll
    static void stop() {
        server.stop(0);
    }

    @ParameterizedTest
    @EnumSource
    void presentsItsCertificateToAServerWithTheRightAddressOrName(TlsLibrary library) {
        assertThat(fetch(library, authority, "")).contains("CN=both");
        assertThat(fetch(library, authority, "right.localhost")).contains("CN=both");
    }

    @ParameterizedTest
    @EnumSource
    void refusesAServerWithAnotherName(TlsLibrary library) {
        for (String name : List.of("wrong.localhost", "wrong", "127.0.0.2")) {
            assertThatThrownBy(() -> fetch(library, authority, name))
                    .extracting(ConnectionFailure::describe)
                    .asString()
                    .startsWith("the server's certificate is not accepted")
                    .contains(name);
        }
    }

    @ParameterizedTest
    @EnumSource
    void refusesAServerOfAnotherAuthority(TlsLibrary library) {
        assertThatThrownBy(() -> fetch(library, otherAuthority, ""))
                .extracting(ConnectionFailure::describe)
                .asString()
                .startsWith("the server's certificate is not accepted");
    }

    private static String fetch(TlsLibrary library, List<X509Certificate> trusted, String name) {
        var options =
                new DialOptions(
                        Optional.of(trusted),
                        Optional.of(identity),
                        name,
                        Optional.empty(),
                        Optional.empty(),
                        false);
        var request = OutboundRequest.get(HttpUrl.of("https", server.getAddress()), options);
        var client = new OutboundClient(Map.of(), library);
        try {
            return client.fetchText(request, Duration.ofMinutes(1), 1000).join().body();
        } finally {
            client.closeIdle();
        }
    }
}
