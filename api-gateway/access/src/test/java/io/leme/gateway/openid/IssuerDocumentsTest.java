package io.leme.gateway.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.leme.common.tls.Identity;
import io.leme.gateway.openid.IssuerKeys.IssuerDocuments;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Documents come over HTTPS alone, from a server that the authorities vouch for.
class IssuerDocumentsTest {
    @TempDir Path folder;
    private HttpsServer issuer;
    private List<X509Certificate> authorities;

    @BeforeEach
    void startTheIssuer() throws Exception {
        PkiDirectory keys = open("issuer");
        authorities = PemFiles.certificates(keys.authorityCertificate());
        var profile = CertificateProfile.server("issuer", List.of("127.0.0.1"));
        issuer = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.setHttpsConfigurator(
                new HttpsConfigurator(context(keys.identity("issuer", profile).read())));
        answer("/good", 200, "{\"a\":1}");
        answer("/moved", 302, "elsewhere");
        answer("/gone", 404, "{\"a\":1}");
        answer("/large", 200, "\"" + "x".repeat(2 << 20) + "\"");
        issuer.start();
    }

    @AfterEach
    void stopTheIssuer() {
        issuer.stop(0);
    }

    @Test
    void aDocumentIsReadFromAServerOfTheAuthorities() throws IOException {
        assertThat(IssuerDocuments.trusting(authorities, Optional.empty()).get(address("/good")))
                .hasToString("{\"a\":1}");
        assertThat(IssuerDocuments.trusting(authorities, Optional.empty()).get(address("/moved")))
                .hasToString("{\"a\":1}");
    }

    @Test
    void otherServersAndAnswersAreErrors() {
        var documents = IssuerDocuments.trusting(authorities, Optional.empty());
        assertThatThrownBy(() -> documents.get(address("/gone"))).hasMessageContaining("404");
        assertThatThrownBy(() -> documents.get(address("/large"))).isInstanceOf(IOException.class);

        var others = PemFiles.certificates(open("other").authorityCertificate());
        assertThatThrownBy(() ->
                        IssuerDocuments.trusting(others, Optional.empty()).get(address("/good")))
                .isInstanceOf(IOException.class);
    }

    private void answer(String path, int status, String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        issuer.createContext(
                path,
                exchange -> {
                    exchange.getResponseHeaders().add("Location", "/good");
                    exchange.sendResponseHeaders(status, body.length);
                    try (var out = exchange.getResponseBody()) {
                        out.write(body);
                    }
                });
    }

    private HttpUrl address(String path) {
        return HttpUrl.parse("https://127.0.0.1:" + issuer.getAddress().getPort() + path);
    }

    private PkiDirectory open(String name) {
        return PkiDirectory.open(folder.resolve(name), Clock.systemUTC(), new SecureRandom());
    }

    private static SSLContext context(Identity identity)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry(
                "issuer", identity.key(), new char[0], new Certificate[] {identity.certificate()});
        KeyManagerFactory keys =
                KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
