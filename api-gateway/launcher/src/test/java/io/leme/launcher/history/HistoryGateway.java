package io.leme.launcher.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.leme.client.LemeClient;
import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Eventually;
import io.leme.fixtures.Promised;
import io.leme.gateway.encryption.GeneratedKeyFile;
import io.leme.launcher.cli.ConfiguredGateway;
import io.leme.launcher.cli.TestStore;
import io.leme.launcher.process.RawClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// A store and a gateway that keep a history, serve the console, encrypt secrets, and audit all
/// bodies except those of secrets. The window of the ordinary API is two seconds.
final class HistoryGateway implements AutoCloseable {
    static final String GROUP = "/apis/history.leme.io/v1alpha1";
    static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";

    /// Has a token, and no permission until a test grants one.
    static final String DEPUTY = "deputy";

    private static final String REVIEWS = "/apis/authorization.k8s.io/v1/subjectaccessreviews";
    private static final String POLICY =
            """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules:
            - {level: None, users: ["system:apiserver"]}
            - {level: Metadata, resources: [{resources: [secrets]}]}
            - {level: RequestResponse}
            """;

    private static final String TOKENS =
            """
            deputy-token,deputy,1
            carol-token,carol,2
            bob-token,bob,3
            root-token,root,4,system:masters
            """;

    private final Closer closer = new Closer();
    private final ObjectMapper json = new ObjectMapper();
    private final Path auditLog;
    private final TestStore store;
    private final ConfiguredGateway gateway;
    private final RawClient stranger;
    private final long firstRevision;
    private int roles;

    HistoryGateway(Path folder) throws Exception {
        Path keys = folder.resolve("encryption.yaml");
        GeneratedKeyFile.createIfAbsent(keys);
        auditLog = folder.resolve("audit.log");
        store = closer.add(new TestStore(folder.resolve("store")));
        gateway =
                closer.add(
                        new ConfiguredGateway(
                                folder.resolve("gateway"),
                                store.endpoint(),
                                "--history-retention=24h,1GiB",
                                "--console",
                                "--etcd-compaction-interval=2s",
                                "--controllers=garbagecollector",
                                "--encryption-provider-config=" + keys,
                                "--token-auth-file="
                                        + Files.writeString(folder.resolve("tokens"), TOKENS),
                                "--audit-policy-file="
                                        + Files.writeString(folder.resolve("policy.yaml"), POLICY),
                                "--audit-log-path=" + auditLog));
        stranger = closer.add(RawClient.withoutCertificate(Files.readString(gateway.kubeconfig())));
        firstRevision = get("", GROUP + "/moments/now").path("revision").asLong();
    }

    /// A client without a certificate.
    RawClient stranger() {
        return stranger;
    }

    /// The revision after the start. A test that needs an old one seldom has to wait for this one.
    long firstRevision() {
        return firstRevision;
    }

    Path kubeconfig() {
        return gateway.kubeconfig();
    }

    LemeClient store() {
        return store.client();
    }

    String auditLog() throws IOException {
        return Files.readString(auditLog);
    }

    /// Sends JSON with single quotes; the body of a `PATCH` is a merge patch.
    ///
    /// @param user whom the administrator impersonates; empty for nobody
    HttpResponse<String> send(
            String user, String method, String path, String body, String... headers)
            throws Exception {
        List<String> all = new ArrayList<>(List.of(headers));
        if (!user.isEmpty()) {
            all.addAll(List.of("Impersonate-User", user));
        }
        return gateway.client()
                .sendJson(method, path, body.replace('\'', '"'), all.toArray(String[]::new));
    }

    /// A get by [#DEPUTY] as another user.
    HttpResponse<String> getByDeputy(String user, String path) throws Exception {
        return stranger.send(
                "GET", path, "", "Authorization", "Bearer deputy-token", "Impersonate-User", user);
    }

    int status(String user, String path) throws Exception {
        return send(user, "GET", path, "").statusCode();
    }

    JsonNode get(String user, String path, String... headers) throws Exception {
        return successful(send(user, "GET", path, "", headers));
    }

    JsonNode successful(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
        return json.readTree(response.body());
    }

    /// Writes as the administrator.
    ///
    /// @return the revision of the result; 0 if it has none
    long write(String method, String path, String body) throws Exception {
        return successful(send("", method, path, body)).at("/metadata/resourceVersion").asLong();
    }

    /// @return its path
    String createNamespace(String name) throws Exception {
        write("POST", "/api/v1/namespaces", "{'metadata': {'name': '%s'}}".formatted(name));
        return "/api/v1/namespaces/" + name;
    }

    /// Grants a rule, and waits until it holds.
    ///
    /// @param namespace empty for all
    /// @param resources separated by commas
    /// @param name of the object; empty for all
    void grant(String user, String namespace, String verb, String resources, String name)
            throws Exception {
        String role = "role-" + ++roles;
        write(
                "POST",
                RBAC + "/clusterroles",
                """
                {'metadata': {'name': '%s'}, 'rules': [{'apiGroups': ['*'],
                 'verbs': ['%s'], 'resources': ['%s'], 'resourceNames': [%s]}]}
                """
                        .formatted(
                                role,
                                verb,
                                resources.replace(",", "','"),
                                name.isEmpty() ? "" : "'" + name + "'"));
        bind(user, namespace, role);
        String review =
                """
                {'spec': {'user': '%s', 'resourceAttributes':
                 {'namespace': '%s', 'verb': '%s', 'resource': '%s', 'name': '%s'}}}
                """
                        .formatted(user, namespace, verb, resources.replaceAll(",.*", ""), name);
        Eventually.assertEventually(
                Promised.RULE_CHANGE,
                () ->
                        assertThat(send("", "POST", REVIEWS, review).body())
                                .contains("\"allowed\":true"));
    }

    /// @param namespace empty for all
    void bind(String user, String namespace, String clusterRole) throws Exception {
        write(
                "POST",
                RBAC
                        + (namespace.isEmpty()
                                ? "/clusterrolebindings"
                                : "/namespaces/" + namespace + "/rolebindings"),
                """
                {'metadata': {'name': '%s'}, 'roleRef': {'kind': 'ClusterRole', 'name': '%1$s'},
                 'subjects': [{'kind': 'User', 'name': '%s'}]}
                """
                        .formatted(clusterRole, user));
    }

    /// Lets a user call all of the group.
    void grantHistory(String user) throws Exception {
        grant(user, "", "*", "changes,changes/undo,comparisons,moments/objects", "");
    }

    static String objectsAt(Object moment, String path) {
        return GROUP + "/moments/" + moment + "/objects" + path;
    }

    static String changesOf(String selector) {
        return GROUP
                + "/changes?fieldSelector="
                + URLEncoder.encode(selector, StandardCharsets.UTF_8);
    }

    /// The items of all pages.
    List<JsonNode> changes(String user, String selector, int limit) throws Exception {
        List<JsonNode> items = new ArrayList<>();
        String token = "";
        do {
            JsonNode page =
                    get(user, changesOf(selector) + "&limit=" + limit + "&continue=" + token);
            assertThat(page.path("items").size()).isLessThanOrEqualTo(limit);
            page.path("items").forEach(items::add);
            token = page.at("/metadata/continue").asText();
        } while (!token.isEmpty());
        return items;
    }

    /// The changes, each as `TYPE RESOURCE/NAME`.
    List<String> log(String user, String selector) throws Exception {
        return lines(changes(user, selector, 500));
    }

    /// The status of a comparison.
    JsonNode compare(String user, String spec) throws Exception {
        return successful(send(user, "POST", GROUP + "/comparisons", comparison(spec)))
                .path("status");
    }

    static String comparison(String spec) {
        return "{'apiVersion': 'history.leme.io/v1alpha1', 'kind': 'Comparison', 'spec': %s}"
                .formatted(spec);
    }

    static List<String> lines(Iterable<JsonNode> items) {
        List<String> lines = new ArrayList<>();
        for (JsonNode each : items) {
            lines.add(
                    "%s %s/%s"
                            .formatted(
                                    each.path("type").asText(),
                                    each.at("/object/resource").asText(),
                                    each.at("/object/name").asText()));
        }
        return lines;
    }

    static String object(String name, String value) {
        return "{'metadata': {'name': '%s'}, 'data': {'k': '%s'}}".formatted(name, value);
    }

    @Override
    public void close() {
        closer.close();
    }
}
