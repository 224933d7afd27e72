package io.leme.launcher.keys;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.keys.KeyCluster.json;
import static io.leme.launcher.keys.KeyCluster.parse;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// etcd's JSON API. `YQ==` is the key `a`, and `b25l` the value `one`.
@Tag("server")
class KeysOverJsonTest {
    @TempDir static Path folder;
    @AutoClose private static KeyCluster cluster;

    private String namespace;

    @BeforeAll
    static void start() throws Exception {
        cluster = new KeyCluster(folder);
    }

    @BeforeEach
    void createNamespace() throws Exception {
        namespace = cluster.newNamespace();
    }

    @Test
    void aClientLogsInAndWorksInItsNamespace() throws Exception {
        cluster.bind("alice", namespace, "leme:keys", "update");
        assertThat(cluster.get("/version").path("etcdcluster").asText()).startsWith("3.");
        String token = login("alice");

        JsonNode lease = json(call(token, "lease/grant", "{'TTL': 30}"));
        String id = lease.path("ID").asText();
        json(
                call(
                        token,
                        "kv/put",
                        "{'key': 'YQ==', 'value': 'b25l', 'lease': '%s'}".formatted(id)));

        assertThat(cluster.admin("GET", "/kv/" + namespace + "/a", "").body()).isEqualTo("one");
        assertThat(json(call(token, "kv/range", "{'key': 'YQ=='}")).at("/kvs/0/lease").asText())
                .isEqualTo(id);
        assertThat(
                        json(call(token, "lease/keepalive", "{'ID': '" + id + "'}"))
                                .at("/result/TTL")
                                .asText())
                .isEqualTo("30");
        assertThat(
                        json(call(token, "lock/lock", "{'name': 'YQ==', 'lease': '" + id + "'}"))
                                .has("key"))
                .isTrue();
        assertThat(json(call(token, "cluster/member/list", "")).at("/members/0/clientURLs"))
                .isNotEmpty();
        assertEventually(() ->
                assertThat(cluster.auditLog())
                        .contains("/v3/kv/put")
                        .doesNotContain("b25l", "-token"));
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void aWatchIsALineForEachResponse(HttpClient.Version version) throws Exception {
        var request = request(login("root"), "watch", "{'create_request': {'key': 'YQ=='}}");
        try (var body =
                cluster.http()
                        .send(request.version(version).build(), HttpResponse.BodyHandlers.ofLines())
                        .body()) {
            Iterator<String> lines = body.iterator();
            assertThat(parse(lines.next()).at("/result/created").asBoolean()).isTrue();

            cluster.put("/kv/" + namespace + "/a", "one");

            assertThat(parse(lines.next()).at("/result/events/0/kv/value").asText())
                    .isEqualTo("b25l");
        }
    }

    @Test
    void eachResponseOfAWatchIsOneChunk() throws Exception {
        long revision = cluster.put("/kv/default/a", "x".repeat(200_000));
        String create =
                "{\"create_request\": {\"key\": \"YQ==\", \"start_revision\": " + revision + "}}";

        try (var socket = cluster.postRaw("/v3/watch", create)) {
            // Each chunk is its size, a line, and an empty one.
            List<String> body =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                            .lines()
                            .dropWhile(line -> !line.isEmpty())
                            .skip(1)
                            .limit(5)
                            .toList();

            assertThat(Integer.parseInt(body.get(0), 16)).isEqualTo(body.get(1).length() + 1);
            assertThat(Integer.parseInt(body.get(3), 16)).isEqualTo(body.get(4).length() + 1);
            assertThat(parse(body.get(4)).at("/result/events")).hasSize(1);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    bob-token | kv/put | {'key': 'YQ=='} | 403 | etcdserver: permission denied
                    bob-token | watch | {} | 403 | etcdserver: permission denied
                    wrong | kv/range | {'key': 'YQ=='} | 401 | etcdserver: invalid auth token
                    wrong | watch | {} | 401 | etcdserver: invalid auth token
                    `` | kv/range | {'key': 'YQ=='} | 400 | etcdserver: user name is empty
                    root-token | kv/put | {'key': 'a?'} | 400 | invalid value for field key
                    root-token | watch | { | 400 | invalid JSON at line 1
                    root-token | kv/put | {} | 400 | etcdserver: key is not provided
                    root-token | auth/user/add | {} | 403 | etcdserver: permission denied
                    root-token | kv/nonsense | {} | 404 | Not Found
                    """)
    void failuresAreThoseOfEtcd(String token, String path, String body, int code, String text)
            throws Exception {
        HttpResponse<String> response = call(token, path, body);

        assertThat(parse(response.body()).findPath("message").asText()).startsWith(text);
        assertThat(response.statusCode()).isEqualTo(code);
    }

    @Test
    void aFormOfAnotherSiteIsRefused() throws Exception {
        var form = request(login("root"), "kv/put", "{'key': 'YQ=='}");

        HttpResponse<String> response =
                cluster.http()
                        .send(
                                form.header("Sec-Fetch-Site", "cross-site").build(),
                                HttpResponse.BodyHandlers.ofString());

        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(cluster.get("/kv/" + namespace + "/").path("items")).isEmpty();
    }

    private String login(String user) throws Exception {
        String body = "{'name': 'namespace/%s', 'password': '%s-token'}".formatted(namespace, user);
        return json(call("", "auth/authenticate", body)).path("token").asText();
    }

    private static HttpResponse<String> call(String token, String path, String body)
            throws Exception {
        return cluster.http()
                .send(request(token, path, body).build(), HttpResponse.BodyHandlers.ofString());
    }

    private static HttpRequest.Builder request(String token, String path, String body) {
        var request =
                HttpRequest.newBuilder(URI.create(cluster.first().url() + "/v3/" + path))
                        .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
        return token.isEmpty() ? request : request.header("Authorization", token);
    }
}
