package io.leme.launcher.process;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.fixtures.Programs;
import io.leme.fixtures.Promised;
import io.leme.launcher.flag.GatewaySettings;
import io.leme.machinery.pki.ProviderServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A gateway with an issuer, both webhooks and the node authorizer, from its flags to its answers.
@Tag("process")
class AccessFlagsTest {
    private static final String AUTHENTICATION =
            """
            apiVersion: apiserver.config.k8s.io/v1beta1
            kind: AuthenticationConfiguration
            anonymous: {enabled: true, conditions: [{path: /livez}]}
            jwt:
            - issuer: {url: '$URL', certificateAuthority: $CA, audiences: [kube]}
              claimMappings: {username: {claim: sub, prefix: old-}}
            """;
    private static final String KUBELET = "system:node:n1";
    private static final String REVIEWS = "/apis/authorization.k8s.io/v1/selfsubject";

    private static ProviderServer provider;
    private static TestGateway gateway;
    private static HttpClient client;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Programs.require("etcd");
        provider = new ProviderServer(folder);
        provider.answer(AccessFlagsTest::review);
        Path kubeconfig = provider.kubeconfig("");
        Path file = provider.write("authn.yaml", AUTHENTICATION);
        List<String> flags =
                List.of(
                        "--etcd-servers=http://127.0.0.1:1",
                        "--authentication-config=" + file,
                        "--authentication-token-webhook-config-file=" + kubeconfig,
                        "--authorization-mode=Node,Webhook,RBAC",
                        "--authorization-webhook-config-file=" + kubeconfig);
        var request = GatewaySettings.of(GatewaySettings.commandLine(flags));
        gateway = TestGateway.start(folder, 0, request.api());
        client = RawClient.withoutCertificate(gateway.kubeconfig("default")).http();
        provider.write("authn.yaml", AUTHENTICATION.replace("old-", "new-"));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (gateway != null) {
            client.close();
            gateway.close();
            provider.close();
        }
    }

    /// A token is the name of its user.
    private static String review(JsonNode spec) {
        if (spec.has("token")) {
            return "{authenticated: true, user: {username: %s, groups: ['system:nodes']}}"
                    .formatted(spec.get("token"));
        }
        return switch (spec.path("user").asText()) {
            case "allowed", "new-jo" -> "{allowed: true}";
            case "denied" -> "{denied: true, reason: on leave}";
            case "author" -> "{allowed: %s}".formatted(!spec.toString().contains("escalate"));
            case "failing" -> "400";
            default -> "{}";
        };
    }

    @ParameterizedTest
    @CsvSource({
        "'', /livez, 200",
        "'', /livez/ping, 401",
        "'', /version, 401",
        "allowed, /api/v1/secrets, 200",
        "other, /api, 200",
        "denied, /api, 403",
        "failing, /api/v1/secrets, 500",
        "system:node:n1, /api/v1/secrets, 403",
        "system:node:n1, /api/v1/pods, 403",
        "system:node:n1, /api/v1/pods?fieldSelector=spec.nodeName=n1, 200",
        "system:node:n1, /api/v1/watch/namespaces/a/pods/b?fieldSelector=spec.nodeName=n1, 403"
    })
    void requestsPassTheConfiguredChain(String token, String path, int status) {
        assertThat(send(request(token, path)).statusCode()).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"denied", "failing", "other"})
    void impersonationNeedsAnAllowance(String token) {
        assertThat(send(request(token, "/api").header("impersonate-user", "allowed")).statusCode())
                .isEqualTo(403);
    }

    @Test
    void theChangedFileTakesEffect() throws Exception {
        String token = provider.token("", "sub: jo");

        eventually(
                Promised.RULE_CHANGE,
                () -> send(request(token, "/api/v1/pods")).statusCode() == 200);
    }

    @Test
    void reviewsKnowSelectorsAndDenials() {
        String pods = "spec: {resourceAttributes: {verb: list, resource: pods, fieldSelector: ";
        String access = REVIEWS + "accessreviews";
        String listed = "{requirements: [{key: spec.nodeName, operator: In, values: [n1]}]}}}";

        assertThat(post(KUBELET, access, pods + "{rawSelector: spec.nodeName=n1}}}"))
                .contains("\"allowed\":true");
        assertThat(post(KUBELET, access, pods + listed)).contains("\"allowed\":true");
        assertThat(post(KUBELET, access, pods + listed.replace("n1", "n1, n2")))
                .contains("\"allowed\":false");
        assertThat(post(KUBELET, access, pods + "{}}}")).contains("rawSelector is required");
        assertThat(post(KUBELET, REVIEWS + "rulesreviews", "spec: {namespace: a}"))
                .contains("\"incomplete\":true");
        assertThat(
                        post(
                                "allowed",
                                access.replace("self", ""),
                                "spec: {user: denied, resourceAttributes: {verb: get}}"))
                .contains("\"denied\":true", "on leave");
    }

    @Test
    void whatAWebhookAllowsCannotBePutIntoARole() {
        String roles = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
        String role = "{metadata: {name: r}, rules: [{verbs: [get], nonResourceURLs: [/a]}]}";

        assertThat(post("author", roles, role)).contains("not currently held");
        assertThat(post("allowed", roles, role)).contains("resourceVersion");
    }

    private static String post(String token, String path, String yaml) {
        String json = ProviderServer.yaml(yaml).toString();
        return send(request(token, path).POST(HttpRequest.BodyPublishers.ofString(json))).body();
    }

    private static HttpRequest.Builder request(String token, String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(gateway.url() + path));
        return token.isEmpty() ? request : request.header("authorization", "Bearer " + token);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) {
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .orTimeout(30, TimeUnit.SECONDS)
                .join();
    }
}
