package io.leme.launcher.cli;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.common.jwt.JsonWebToken;
import io.leme.common.jwt.SigningAlgorithm;
import io.leme.common.lifecycle.Closer;
import io.leme.common.tls.Identity;
import io.leme.fixtures.Promised;
import io.leme.launcher.process.KeyFolders;
import io.leme.launcher.process.RawClient;
import io.leme.machinery.pki.CertificateProfile;
import io.leme.machinery.pki.PemFiles;
import io.leme.machinery.pki.PkiDirectory;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The flags of front proxies, browsers, timeouts and the shutdown, on one gateway. The last tests
/// change and stop it.
@Tag("server")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ServingFlagsTest {
    private static final int AFTER_OTHERS = Order.DEFAULT + 1;
    private static final String PUBLISHED =
            "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication";
    private static final String[] AS_BOB = {"X-Remote-User", "bob", "X-Remote-Group", "team"};
    private static final Closer CLOSER = new Closer();

    @TempDir static Path folder;
    private static ConfiguredGateway gateway;
    private static PkiDirectory proxies;
    private static RawClient proxy;

    @BeforeAll
    static void start() throws Exception {
        proxies = keys("proxies");
        Files.copy(proxies.authorityCertificate(), folder.resolve("proxies.crt"));
        gateway =
                new ConfiguredGateway(
                        folder.resolve("gateway"),
                        CLOSER.add(new TestStore(folder.resolve("store"))).endpoint(),
                        "--requestheader-client-ca-file=" + folder.resolve("proxies.crt"),
                        "--requestheader-allowed-names=front",
                        "--requestheader-username-headers=X-Remote-User",
                        "--requestheader-group-headers=X-Remote-Group",
                        "--cors-allowed-origins=//example\\.com$",
                        "--strict-transport-security-directives=max-age=60,preload",
                        "--external-hostname=api.example.com:443",
                        "--bind-address=127.0.0.1",
                        "--advertise-address=192.0.2.1",
                        "--advertise-port=8443",
                        "--disable-admission-plugins=NamespaceLifecycle",
                        "--min-request-timeout=1",
                        "--enable-priority-and-fairness=false",
                        "--shutdown-delay-duration=10m");
        proxy = client(proxies, "front");
    }

    /// An interrupt ends the delay of the shutdown.
    @AfterAll
    static void stop() {
        Thread.currentThread().interrupt();
        gateway.close();
        boolean _ = Thread.interrupted();
        CLOSER.close();
    }

    @Test
    void aProxySpeaksForAUserWithTheRightsOfThatUser() throws Exception {
        assertThat(whoAmI(proxy))
                .isEqualTo("{\"username\":\"bob\",\"groups\":[\"team\",\"system:authenticated\"]}");
        assertThat(proxy.send("GET", PUBLISHED, "", AS_BOB).statusCode()).isEqualTo(403);
    }

    @Test
    void nobodyElseDoes() throws Exception {
        assertThat(whoAmI(client(proxies, "other"))).isEqualTo("401");
        assertThat(whoAmI(client(keys("strangers"), "front"))).isEqualTo("401");
        assertThat(whoAmI(gateway.client()))
                .contains("system:masters")
                .doesNotContain("bob", "team");
        assertThat(proxy.send("GET", "/api", "", "Accept", "*/*").statusCode())
                .as("a proxy is no user")
                .isEqualTo(401);
    }

    @Test
    void browsersOfAllowedOriginsMayCall() throws Exception {
        HttpResponse<String> preflight =
                proxy.send("OPTIONS", "/api", "", "Origin", "https://example.com");
        assertThat(preflight.statusCode()).isEqualTo(204);
        assertThat(preflight.headers().firstValue("access-control-allow-origin"))
                .contains("https://example.com");

        HttpResponse<String> other =
                proxy.send("OPTIONS", "/api", "", "Origin", "https://example.com.test");
        assertThat(other.statusCode()).isEqualTo(401);
        assertThat(other.headers().firstValue("access-control-allow-origin")).isEmpty();
        assertThat(other.headers().firstValue("strict-transport-security"))
                .contains("max-age=60; preload");
    }

    @Test
    void clientsAreToldTheExternalNameAndNoFlowSchema() throws Exception {
        HttpResponse<String> response = gateway.get("/.well-known/openid-configuration");
        assertThat(response.body()).contains("https://api.example.com:443/openid/v1/jwks");
        assertThat(response.headers().firstValue("x-kubernetes-pf-flowschema-uid")).isEmpty();
    }

    @Test
    void podsAreSentToTheAdvertisedPort() {
        assertEventually(() ->
                assertThat(
                                json(gateway.get("/api/v1/namespaces/default/endpoints/kubernetes"))
                                        .at("/subsets/0/ports/0/port")
                                        .asInt())
                        .isEqualTo(8443));
    }

    @Test
    void withoutNamespaceLifecycleAnObjectNeedsNoNamespace() throws Exception {
        gateway.create("/api/v1/namespaces/missing/configmaps", "{\"metadata\":{\"name\":\"a\"}}");
    }

    @Test
    void theUseOfTheTokenOfASecretIsNotedInIt() throws Exception {
        String team = "/api/v1/namespaces/default/";
        String uid =
                json(gateway.send(
                                "POST",
                                team + "serviceaccounts",
                                "{\"metadata\":{\"name\":\"a\"}}"))
                        .at("/metadata/uid")
                        .asText();
        String claims =
                """
                {"iss":"kubernetes/serviceaccount","sub":"system:serviceaccount:default:a",
                "~namespace":"default","~secret.name":"s",
                "~service-account.name":"a","~service-account.uid":"%s"}
                """
                        .formatted(uid)
                        .replace("~", "kubernetes.io/serviceaccount/");
        PrivateKey key = UpCertificates.serviceAccounts(keys("gateway/pki")).read().key();
        String token = JsonWebToken.sign(SigningAlgorithm.of(key), key, Map.of(), claims);
        gateway.send(
                "POST",
                team + "secrets",
                "{\"metadata\":{\"name\":\"s\"},\"stringData\":{\"token\":\"" + token + "\"}}");

        assertThat(proxy.send("GET", "/api", "", "Authorization", "Bearer " + token).statusCode())
                .isEqualTo(200);

        assertThat(json(gateway.get(team + "secrets/s")).at("/metadata/labels").toString())
                .contains("kubernetes.io/legacy-token-last-used");
    }

    @Test
    void aWatchEndsAfterTheConfiguredTime() throws Exception {
        assertThat(gateway.get("/api/v1/namespaces?watch=true").body()).contains("kube-system");
    }

    @Test
    @Order(AFTER_OTHERS)
    void aNewAuthorityTakesThePlaceOfTheOldAndIsPublished() throws Exception {
        assertThat(whoAmI(proxy)).contains("bob");
        PkiDirectory next = keys("next");

        Files.copy(
                next.authorityCertificate(),
                folder.resolve("proxies.crt"),
                StandardCopyOption.REPLACE_EXISTING);

        assertEventually(Promised.RELOAD, () -> assertThat(whoAmI(proxy)).isEqualTo("401"));
        assertThat(whoAmI(client(next, "front"))).contains("bob");
        String both =
                Files.readString(proxies.authorityCertificate())
                        + Files.readString(next.authorityCertificate());
        assertEventually(
                Promised.RELOAD,
                () ->
                        assertThat(
                                        json(gateway.get(PUBLISHED))
                                                .at("/data/requestheader-client-ca-file")
                                                .asText())
                                .isEqualTo(both));
    }

    @Test
    @Order(AFTER_OTHERS + 1)
    void duringTheDelayOfAShutdownOnlyReadinessFails() throws Exception {
        try (RawClient admin = RawClient.of(Files.readString(gateway.kubeconfig()))) {
            gateway.client().close();
            Thread stopping = Thread.ofPlatform().start(gateway::close);
            try {
                assertEventually(() ->
                        assertThat(admin.send("GET", "/readyz", "", AS_BOB).body())
                                .contains("[-]shutdown failed"));
                for (String path : List.of("/livez", "/healthz", PUBLISHED)) {
                    assertThat(admin.send("GET", path, "", AS_BOB).statusCode())
                            .as(path)
                            .isEqualTo(200);
                }
            } finally {
                stopping.interrupt();
            }
        }
    }

    /// The user as JSON, or the code of the refusal.
    private static String whoAmI(RawClient client) throws Exception {
        HttpResponse<String> response =
                client.sendJson(
                        "POST",
                        "/apis/authentication.k8s.io/v1/selfsubjectreviews",
                        "{\"apiVersion\":\"authentication.k8s.io/v1\","
                                + "\"kind\":\"SelfSubjectReview\"}",
                        AS_BOB);
        return response.statusCode() == 201
                ? json(response).at("/status/userInfo").toString()
                : String.valueOf(response.statusCode());
    }

    private static JsonNode json(HttpResponse<String> response) throws IOException {
        return new ObjectMapper().readTree(response.body());
    }

    private static PkiDirectory keys(String name) {
        return KeyFolders.open(folder.resolve(name));
    }

    private static RawClient client(PkiDirectory keys, String name) throws IOException {
        Identity identity = keys.identity(name, CertificateProfile.client(name)).read();
        List<X509Certificate> server = PemFiles.certificates(folder.resolve("gateway/pki/ca.crt"));
        var tls =
                (JdkSslContext)
                        SslContextBuilder.forClient()
                                .sslProvider(SslProvider.JDK)
                                .keyManager(identity.key(), identity.chain())
                                .trustManager(server)
                                .build();
        return CLOSER.add(
                new RawClient(
                        gateway.url(), HttpClient.newBuilder().sslContext(tls.context()).build()));
    }
}
