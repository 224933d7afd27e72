package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.common.file.DurableFiles;
import io.leme.common.jwt.JsonWebKeys;
import io.leme.common.jwt.JsonWebToken;
import io.leme.fixtures.Promised;
import io.leme.launcher.process.KeyFolders;
import io.leme.launcher.process.RawClient;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.ClientTls;
import io.leme.machinery.pki.IdentityFiles;
import io.leme.machinery.pki.PemFiles;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The files of a running gateway are replaced by those of another CA.
@Tag("server")
@Timeout(300)
class GatewayKeyChangeTest {
    private static final String MAPS = "/api/v1/namespaces/kube-system/configmaps/";
    private static final String ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts";
    private static final List<String> BUNDLES =
            List.of("ca.crt", "front-proxy/ca.crt", "service-accounts.crt");

    @TempDir Path folder;

    @Test
    void bothAuthoritiesCountUntilTheOldOneIsDropped() throws Exception {
        var next = KeyFolders.open(folder.resolve("next"));
        KeyFolders.open(folder.resolve("next/front-proxy"));
        next.signingKey("service-accounts", CertificateProfile.client("tokens"));
        IdentityFiles server =
                next.identity("server", CertificateProfile.server("s", List.of("127.0.0.1")));
        IdentityFiles admin =
                next.identity("admin", CertificateProfile.client("a", "system:masters"));
        SSLContext tls =
                ClientTls.trusting(
                        PemFiles.certificates(next.authorityCertificate()),
                        Optional.of(admin.read()));
        try (var store = new TestStore(folder.resolve("store"));
                var gateway = new ConfiguredGateway(folder, store.endpoint());
                var newClient =
                        new RawClient(
                                gateway.url(), HttpClient.newBuilder().sslContext(tls).build())) {
            RawClient oldClient = gateway.client();
            gateway.create(ACCOUNTS, "{\"metadata\":{\"name\":\"app\"}}");
            String oldToken = token(oldClient);

            for (String file : BUNDLES) {
                DurableFiles.writePublic(
                        folder.resolve("pki/" + file), read("pki/" + file) + read("next/" + file));
            }
            replace(List.of("service-accounts.key", "server.key", "server.crt"));
            assertEventually(Promised.RELOAD, () -> assertPublished(newClient, 2));
            String newToken = token(oldClient);
            assertThat(isAccepted(oldClient, oldToken)).isTrue();

            replace(BUNDLES);
            assertEventually(Promised.RELOAD, () -> assertPublished(newClient, 1));
            assertThat(isAccepted(newClient, oldToken)).isFalse();
            assertThat(isAccepted(newClient, newToken)).isTrue();
            // It loses its connection, and does not trust the certificate of the next one.
            assertEventually(
                    Promised.RELOAD,
                    () ->
                            assertThatThrownBy(() -> oldClient.get(ACCOUNTS))
                                    .isInstanceOf(SSLHandshakeException.class));
            assertThat(statusWithOldCertificate(gateway.url())).isEqualTo(401);
            double end =
                    (double) server.read().certificate().getNotAfter().toInstant().getEpochSecond();
            assertThat(newClient.send("GET", "/metrics", "", "Accept", "*/*").body())
                    .contains(
                            "leme_certificate_expiry_timestamp_seconds{file=\"%s\"} %s"
                                    .formatted(folder.resolve("pki/server.crt"), end))
                    .doesNotContain("service-accounts.crt");
        }
    }

    private int statusWithOldCertificate(String url) throws Exception {
        var admin =
                new IdentityFiles(folder.resolve("pki/admin.crt"), folder.resolve("pki/admin.key"));
        SSLContext tls =
                ClientTls.trusting(
                        PemFiles.certificates(folder.resolve("next/ca.crt")),
                        Optional.of(admin.read()));
        try (var client = new RawClient(url, HttpClient.newBuilder().sslContext(tls).build())) {
            return client.get(ACCOUNTS).statusCode();
        }
    }

    private void assertPublished(RawClient client, int tokenKeys) {
        JsonNode callers =
                send(client, MAPS + "extension-apiserver-authentication", "").path("data");
        assertThat(folder.resolve("pki/ca.crt"))
                .hasContent(callers.path("client-ca-file").asText())
                .hasContent(
                        send(client, MAPS + "kube-root-ca.crt", "").at("/data/ca.crt").asText());
        assertThat(folder.resolve("pki/front-proxy/ca.crt"))
                .hasContent(callers.path("requestheader-client-ca-file").asText());
        JsonNode keys = send(client, "/openid/v1/jwks", "").path("keys");
        assertThat(keys).hasSize(tokenKeys);
        assertThat(JsonWebToken.parse(token(client)).orElseThrow().keyId())
                .isEqualTo(
                        JsonWebKeys.id(
                                PemFiles.publicKeys(folder.resolve("next/service-accounts.crt"))
                                        .getFirst()));
    }

    private static String token(RawClient client) {
        return send(client, ACCOUNTS + "/app/token", "{\"spec\":{}}").at("/status/token").asText();
    }

    private static boolean isAccepted(RawClient client, String token) {
        return send(
                        client,
                        "/apis/authentication.k8s.io/v1/tokenreviews",
                        "{\"spec\":{\"token\":\"" + token + "\"}}")
                .at("/status/authenticated")
                .asBoolean();
    }

    private static JsonNode send(RawClient client, String path, String body) {
        try {
            var response = client.sendJson(body.isEmpty() ? "GET" : "POST", path, body);
            return new ObjectMapper().readTree(response.body());
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private void replace(List<String> files) throws IOException {
        for (String file : files) {
            DurableFiles.writeSecret(folder.resolve("pki/" + file), read("next/" + file));
        }
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }
}
