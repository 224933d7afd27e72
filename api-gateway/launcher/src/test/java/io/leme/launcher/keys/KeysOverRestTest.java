package io.leme.launcher.keys;

import static io.leme.fixtures.Eventually.assertEventually;
import static io.leme.launcher.keys.KeyCluster.json;
import static io.leme.launcher.keys.KeyCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.RangeOptions;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("server")
class KeysOverRestTest {
    @TempDir static Path folder;
    @AutoClose private static KeyCluster cluster;

    private String namespace;
    private String keys;

    @BeforeAll
    static void start() throws Exception {
        cluster = new KeyCluster(folder);
    }

    @BeforeEach
    void createNamespace() throws Exception {
        namespace = cluster.newNamespace();
        keys = "/kv/" + namespace + "/";
    }

    @Test
    void aKeyIsWrittenReadAndDeleted() throws Exception {
        HttpResponse<String> put =
                cluster.admin("PUT", keys + "app/colour", "<script>", "Content-Type", "text/html");
        long revision = json(put).path("revision").asLong();
        HttpResponse<String> read =
                cluster.admin("GET", keys + "app/colour", "", "Accept", "text/html");

        assertThat(put.headers().firstValue("etag")).contains("\"" + revision + "\"");
        assertThat(read.body()).isEqualTo("<script>");
        assertThat(read.headers().map())
                .containsEntry("etag", List.of("\"" + revision + "\""))
                .containsEntry("content-type", List.of("application/octet-stream"))
                .containsEntry("x-content-type-options", List.of("nosniff"))
                .containsEntry("content-security-policy", List.of("default-src 'none'; sandbox"));
        assertThat(code("GET", keys + "app/colour", "If-None-Match", "\"" + revision + "\""))
                .isEqualTo(304);
        assertThat(json(cluster.admin("DELETE", keys + "app/colour", "")).path("deleted").asInt())
                .isOne();
        assertThat(code("GET", keys + "app/colour")).isEqualTo(404);
        assertThat(cluster.admin("GET", keys + "app/colour?revision=" + revision, "").body())
                .isEqualTo("<script>");
    }

    @Test
    void aFailedConditionChangesNothing() throws Exception {
        assertThat(code("PUT", keys + "a", "If-Match", "*")).isEqualTo(412);
        assertThat(code("PUT", keys + "a", "If-Match", "\"0\"")).isEqualTo(412);
        String tag =
                cluster.admin("PUT", keys + "a", "first", "If-None-Match", "*")
                        .headers()
                        .firstValue("etag")
                        .orElseThrow();

        HttpResponse<String> refused =
                cluster.admin("PUT", keys + "a?ttl=1h", "second", "If-None-Match", "*");

        assertThat(parse(refused.body()).path("reason").asText()).isEqualTo("PreconditionFailed");
        assertThat(refused.headers().firstValue("etag")).contains(tag);
        assertThat(code("DELETE", keys + "a", "If-Match", "\"1\"")).isEqualTo(412);
        assertThat(code("GET", keys + "a", "If-Match", "\"1\"")).isEqualTo(412);
        assertThat(code("GET", keys + "a", "If-Match", tag)).isEqualTo(200);
        assertThat(cluster.admin("GET", keys + "a", "").body()).isEqualTo("first");
        assertThat(cluster.get("/leases/" + namespace).path("items")).isEmpty();
        assertThat(code("PUT", keys + "a", "If-Match", tag)).isEqualTo(200);
        assertThat(code("PUT", keys + "a", "If-Match", tag)).isEqualTo(412);
    }

    @ParameterizedTest
    @EnumSource(HttpClient.Version.class)
    void everyKeyCanBeNamed(HttpClient.Version version) throws Exception {
        var expected = new TreeMap<ByteSequence, String>();
        Map.of(
                        "..",
                        "..",
                        "a/../b",
                        "a/../b",
                        "c%2F%2E%2E%2Fd",
                        "c/../d",
                        "/e//f/",
                        "/e//f/",
                        "100%25",
                        "100%",
                        "%2541",
                        "%41",
                        "g+h;i",
                        "g+h;i",
                        "%00%0A",
                        "\0\n",
                        "%C3%A9",
                        "é",
                        "?key=j+%26",
                        "j &")
                .forEach((path, key) -> expected.put(ByteSequence.utf8(key), path));
        expected.put(ByteSequence.copyOf((byte) 0xff, (byte) 0xfe), "%ff%FE");

        for (String path : expected.values()) {
            var put =
                    cluster.request(KeyCluster.ROOT, keys + path)
                            .version(version)
                            .PUT(HttpRequest.BodyPublishers.ofString(path));
            json(cluster.http().send(put.build(), HttpResponse.BodyHandlers.ofString()));
        }

        var stored = new TreeMap<ByteSequence, String>();
        cluster.client(KeyCluster.ROOT, namespace)
                .kv()
                .range(KeyRange.all(), RangeOptions.standard())
                .kvs()
                .forEach(kv -> stored.put(kv.key(), kv.value().toUtf8()));
        assertThat(stored).isEqualTo(expected);
        assertThat(cluster.get(keys + "?prefix=%ff").at("/items/0/keyBase64").asText())
                .isEqualTo("//4=");
        assertThat(code("GET", "/api/v1/../version")).isEqualTo(400);
    }

    @Test
    void valuesAreTextInJsonOnlyIfTheyAreUtf8() throws Exception {
        byte[] binary = {0, (byte) 0xc3, 0x28};
        cluster.client(KeyCluster.ROOT, namespace)
                .kv()
                .put(ByteSequence.utf8("a"), ByteSequence.copyOf(binary));
        cluster.put(keys + "b", "\"\\\n\0 é 😀");

        JsonNode items = cluster.get(keys).path("items");

        assertThat(items.get(0).has("value")).isFalse();
        assertThat(items.get(0).path("valueBase64").binaryValue()).isEqualTo(binary);
        assertThat(items.get(1).path("value").asText()).isEqualTo("\"\\\n\0 é 😀");
        assertThat(
                        cluster.http()
                                .send(
                                        cluster.request(KeyCluster.ROOT, keys + "a").build(),
                                        HttpResponse.BodyHandlers.ofByteArray())
                                .body())
                .isEqualTo(binary);
    }

    @Test
    void pagesShowOneRevision() throws Exception {
        for (String key : List.of("o", "p/1", "p/2", "p/3", "q")) {
            cluster.put(keys + key, "v");
        }
        JsonNode first = cluster.get(keys + "?prefix=p/&limit=2&keysOnly=1");
        assertThat(json(cluster.admin("DELETE", keys + "?prefix=p/", "")).path("deleted").asInt())
                .isEqualTo(3);

        JsonNode second =
                cluster.get(
                        keys + "?prefix=p/&limit=2&continue=" + first.path("continue").asText());

        assertThat(first.findValuesAsText("key")).containsExactly("p/1", "p/2");
        assertThat(first.findValues("value")).isEmpty();
        assertThat(second.findValuesAsText("key")).containsExactly("p/3");
        assertThat(second.path("revision")).isEqualTo(first.path("revision"));
        assertThat(second.has("continue")).isFalse();
        assertThat(cluster.get(keys).findValuesAsText("key")).containsExactly("o", "q");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /kv/NS/a?prefx=b, 400",
        "GET, /kv/NS/a?key=b, 400",
        "GET, /kv/NS/?limit=x, 400",
        "GET, /kv/NS/?limit=1&limit=2, 400",
        "GET, /kv/NS/?keysOnly=yes, 400",
        "GET, /kv/NS/?continue=1.YQ&prefix=b, 400",
        "GET, /kv/NS/?from=1, 400",
        "GET, /kv/NS/?watch=1&limit=1, 400",
        "GET, /kv/NS/?revision=999999999, 400",
        "PUT, /kv/NS/, 400",
        "PUT, /kv/NS/a?ttl=0, 400",
        "PUT, /kv/NS/a?ttl=soon, 400",
        "PUT, /kv/NS/a?ttl=5s&lease=1, 400",
        "PUT, /kv/NS/a?ttl=2000000h&x, 400",
        "PUT, /kv/NS/a?lease=1, 404",
        "DELETE, /kv/NS/, 400",
        "DELETE, /kv/NS/?prefix=, 400",
        "PATCH, /kv/NS/a, 405",
        "GET, /txn/NS, 405",
        "POST, /txn/NS, 400",
        "GET, /kv/, 400",
        "GET, /kv/a%2Fb/c, 400",
        "GET, /kv/absent/a, 404",
        "POST, /leases/NS, 400",
        "GET, /leases/NS/xyz, 400",
        "PUT, /leases/NS/1, 404",
        "POST, /locks/NS/a, 400",
        "GET, /locks/NS/a, 404"
    })
    void aBadRequestGetsAStatusAndChangesNothing(String method, String path, int code)
            throws Exception {
        cluster.put(keys + "a", "kept");

        HttpResponse<String> response = cluster.admin(method, path.replace("NS", namespace), "");

        assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
        assertThat(parse(response.body()).path("kind").asText()).isEqualTo("Status");
        assertThat(cluster.get(keys).findValuesAsText("value")).containsExactly("kept");
    }

    @Test
    void aKeyWithATimeToLiveKeepsOneLeaseAndExpires() throws Exception {
        for (String ttl : List.of("1h", "1h", "1h", "1s")) {
            cluster.put(keys + "worker?ttl=" + ttl, "up");
            assertThat(cluster.get("/leases/" + namespace).path("items"))
                    .hasSizeLessThanOrEqualTo(1);
        }

        assertEventually(() -> assertThat(code("GET", keys + "worker")).isEqualTo(404));
        assertThat(cluster.get("/leases/" + namespace).path("items")).isEmpty();
    }

    @Test
    void aHeartbeatThatRacesADeletionIsNotLost() throws Exception {
        String key = keys + "worker";
        for (int round = 0; round < 40; round++) {
            cluster.put(key + "?ttl=1h", "old");
            var deletion = new FutureTask<>(() -> json(cluster.admin("DELETE", key, "")));
            Thread.startVirtualThread(deletion);

            long put = cluster.put(key + "?ttl=1h", "new");

            long deleted = deletion.get().path("revision").asLong();
            assertThat(code("GET", key)).isEqualTo(put > deleted ? 200 : 404);
        }
    }

    @Test
    void aLeaseOfAClientOutlivesItsKeysAndTakesThemAlong() throws Exception {
        String lease =
                json(cluster.admin("POST", "/leases/" + namespace + "?ttl=1h", ""))
                        .path("lease")
                        .asText();
        String path = "/leases/" + namespace + "/" + lease;
        cluster.put(keys + "a?lease=" + lease, "");
        json(cluster.admin("DELETE", keys + "a", ""));
        cluster.put(keys + "b?lease=" + lease, "");

        assertThat(json(cluster.admin("PUT", path, "")).path("ttl").asInt()).isEqualTo(3600);
        assertThat(cluster.get(path).findValuesAsText("key")).containsExactly("b");
        json(cluster.admin("DELETE", path, ""));
        assertThat(cluster.get(keys).path("items")).isEmpty();
        assertThat(code("GET", path)).isEqualTo(404);
    }

    @Test
    void aTransactionRunsOneBranch() throws Exception {
        cluster.put(keys + "from", "10");
        String txn =
                """
                {"if": [{"key": "from", "value": "10"}, {"key": "to", "is": "<", "version": 1}],
                 "then": [{"delete": {"key": "from"}},
                          {"put": {"key": "to", "valueBase64": "MTA="}}],
                 "else": [{"get": {"prefix": ""}}]}
                """;

        JsonNode moved = json(cluster.admin("POST", "/txn/" + namespace, txn));
        JsonNode repeated = json(cluster.admin("POST", "/txn/" + namespace, txn));

        assertThat(moved.path("succeeded").asBoolean()).isTrue();
        assertThat(moved.path("results").toString()).isEqualTo("[{\"deleted\":1},{}]");
        assertThat(repeated.path("succeeded").asBoolean()).isFalse();
        assertThat(repeated.findValuesAsText("key")).containsExactly("to");
        assertThat(repeated.findValuesAsText("value")).containsExactly("10");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'iff': [], 'then': [PUT]}",
                "{'then': [PUT], 'then': []}",
                "{'then': [PUT]} x",
                "{'then': [PUT], 'else': [{'delete': {'prefix': ''}}]}",
                "{'then': [PUT], 'else': [{'delete': {'prefixBase64': ''}}]}",
                "{'then': [PUT], 'else': [{'delete': {'prefix': null}}]}",
                "{'then': [PUT], 'else': [{'delete': {'key': ''}}]}",
                "{'then': [PUT], 'else': [{'delete': {'all': false}}]}",
                "{'then': [{'put': {'key': 'a\\ud800', 'value': ''}}]}",
                "{'then': [{'put': {'key': 'a', 'value': '\\udc00'}}]}",
                "{'if': [{'key': 'a'}], 'then': [PUT]}",
                "{'if': {}, 'then': [PUT]}",
                "{'if': [{'key': 'a', 'is': '>=', 'version': 0}], 'then': [PUT]}",
                "{'then': [PUT, {'put': {'key': 'b', 'value': 1}}]}",
                "{'then': [PUT, {'delete': {}}]}",
                "{'then': [PUT, null]}",
                "{'then': [PUT, PUT]}",
                "{'then': [PUT, {'delete': {'prefix': ''}}]}"
            })
    void anInvalidTransactionIsRefusedWhole(String txn) throws Exception {
        String body = txn.replace("PUT", "{'put': {'key': 'a', 'value': ''}}").replace('\'', '"');

        assertThat(cluster.admin("POST", "/txn/" + namespace, body).statusCode()).isEqualTo(400);
        assertThat(cluster.get(keys).path("items")).isEmpty();
    }

    @Test
    void allKeysAreDeletedOnlyByName() throws Exception {
        cluster.put(keys + "a", "");
        String txn = "{\"then\": [{\"delete\": {\"all\": true}}]}";

        assertThat(cluster.admin("DELETE", keys + "?all=", "").statusCode()).isEqualTo(400);
        assertThat(cluster.admin("POST", "/txn/" + namespace, txn).body())
                .contains("\"deleted\":1");
    }

    @Test
    void aTransactionThatIsNotUtf8IsRefused() throws Exception {
        String overlong = "{\"then\": [{\"put\": {\"key\": \"a\", \"value\": \"À¯\"}}]}";
        var body = HttpRequest.BodyPublishers.ofString(overlong, StandardCharsets.ISO_8859_1);

        assertThat(
                        cluster.http()
                                .send(
                                        cluster.request(KeyCluster.ROOT, "/txn/" + namespace)
                                                .POST(body)
                                                .build(),
                                        HttpResponse.BodyHandlers.ofString())
                                .body())
                .contains("must be UTF-8");
    }

    @Test
    void aFormOfAnotherSiteIsRefused() throws Exception {
        assertThat(
                        cluster.admin(
                                        "POST",
                                        "/txn/" + namespace,
                                        "{}",
                                        "Sec-Fetch-Site",
                                        "cross-site",
                                        "Content-Type",
                                        "text/plain")
                                .statusCode())
                .isEqualTo(403);
    }

    @Test
    void serverSentEventsResumeInsideARevision() throws Exception {
        long before = cluster.put(keys + "other", "");
        String txn =
                "{'then': [{'put': {'key': 'p/a', 'value': ''}}, {'put':"
                        + " {'key': 'p/b', 'value': ''}}]}";
        long revision =
                json(cluster.admin("POST", "/txn/" + namespace, txn.replace('\'', '"')))
                        .path("revision")
                        .asLong();
        String watch = keys + "?prefix=p/&watch=1&from=" + before;

        Iterator<String> whole =
                cluster.watch(KeyCluster.ROOT, watch, "Accept", "text/event-stream");
        Iterator<String> resumed =
                cluster.watch(
                        KeyCluster.ROOT,
                        watch,
                        "Accept",
                        "text/event-stream",
                        "Last-Event-ID",
                        revision + ".1");
        Iterator<String> after =
                cluster.watch(
                        KeyCluster.ROOT,
                        watch,
                        "Accept",
                        "text/event-stream",
                        "Last-Event-ID",
                        "" + revision);
        long deleted = json(cluster.admin("DELETE", keys + "p/a", "")).path("revision").asLong();

        assertThat(whole.next()).isEqualTo("id: " + revision + ".1");
        assertThat(whole.next()).startsWith("data: {").contains("\"p/a\"");
        assertThat(whole.next()).isEmpty();
        assertThat(resumed.next()).isEqualTo("id: " + revision);
        assertThat(resumed.next()).contains("\"p/b\"");
        assertThat(after.next()).isEqualTo("id: " + deleted);
        assertThat(after.next())
                .isEqualTo(
                        "data: {\"type\":\"DELETE\",\"revision\":%d,\"key\":\"p/a\"}"
                                .formatted(deleted));
    }

    @Test
    void auditEventsNameKeysAndHaveNoValues() throws Exception {
        cluster.put(keys + "audited", "hush-1");
        cluster.admin("GET", keys + "audited", "");
        cluster.admin(
                "POST",
                "/txn/" + namespace,
                "{\"then\": [{\"put\": {\"key\": \"a\", \"value\": [\"hush-2\"]}}]}");
        cluster.admin(
                "POST",
                "/txn/" + namespace,
                "{\"then\": [{\"put\": {\"key\": \"a\", \"valueBase64\": \"hush-3\"}}]}");
        cluster.admin("POST", "/txn/" + namespace, "hush-4");
        cluster.client(KeyCluster.ROOT, namespace)
                .kv()
                .put(ByteSequence.utf8("by-grpc"), ByteSequence.utf8("hush-5"));

        String object =
                "\"objectRef\":{\"resource\":\"keys\",\"namespace\":\"%s\","
                        + "\"name\":\"%s\",\"apiGroup\":\"kv.leme.io\"";
        assertEventually(() ->
                assertThat(cluster.auditLog())
                        .contains(
                                object.formatted(namespace, "audited"),
                                object.formatted(namespace, "by-grpc")));
        assertThat(cluster.auditLog()).doesNotContain("hush", "root-token");
    }

    /// An unknown parameter is answered with the list of those that the request has.
    @Test
    void theOpenApiDocumentHasEachParameterOfEachRequest() throws Exception {
        JsonNode document = cluster.get("/openapi/kv");
        for (var path : document.path("paths").properties()) {
            for (var operation : path.getValue().properties()) {
                if (!operation.getValue().has("operationId")) {
                    continue;
                }
                Set<String> described = new TreeSet<>();
                Stream.of(path.getValue(), operation.getValue())
                        .flatMap(each -> each.path("parameters").valueStream())
                        .map(each ->
                                each.has("$ref")
                                        ? document.at(each.path("$ref").asText().substring(1))
                                        : each)
                        .filter(each -> each.path("in").asText().equals("query"))
                        .forEach(each -> described.add(each.path("name").asText()));
                String target =
                        path.getKey().replace("{namespace}", namespace).replaceAll("\\{\\w+}", "a")
                                + "?unknown";
                Set<String> accepted = new TreeSet<>();
                for (String query :
                        described.contains("watch") ? List.of("", "&watch") : List.of("")) {
                    String message =
                            parse(
                                            cluster.admin(
                                                            operation
                                                                    .getKey()
                                                                    .toUpperCase(Locale.ROOT),
                                                            target + query,
                                                            "")
                                                    .body())
                                    .path("message")
                                    .asText();
                    accepted.addAll(
                            List.of(message.replaceFirst(".*this request has ", "").split(", ")));
                }
                accepted.remove("key");
                assertThat(accepted).as(operation.getKey() + " " + target).isEqualTo(described);
            }
        }
    }

    private static int code(String method, String path, String... headers) throws Exception {
        return cluster.admin(method, path, "", headers).statusCode();
    }
}
