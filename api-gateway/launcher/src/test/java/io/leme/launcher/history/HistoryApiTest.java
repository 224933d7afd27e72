package io.leme.launcher.history;

import static io.leme.launcher.history.HistoryGateway.GROUP;
import static io.leme.launcher.history.HistoryGateway.changesOf;
import static io.leme.launcher.history.HistoryGateway.comparison;
import static io.leme.launcher.history.HistoryGateway.lines;
import static io.leme.launcher.history.HistoryGateway.object;
import static io.leme.launcher.history.HistoryGateway.objectsAt;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.Operation;
import io.leme.client.kv.Txn;
import io.leme.fixtures.Eventually;
import io.leme.gateway.registry.HumanDuration;
import io.leme.launcher.terminal.TestTerminal;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// The group `history.leme.io` of a gateway, as its administrator sees it.
@Tag("server")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HistoryApiTest extends HistoryAccessContract {
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    private static final String PARTS = "/registry/many.example.com/parts/";

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        gateway = new HistoryGateway(folder);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void aChangeNamesItsAuthorAndCanBeUndone() throws Exception {
        String maps = gateway.createNamespace("story") + "/configmaps";
        gateway.write("POST", maps, object("a", "good"));
        gateway.grant("alice", "story", "patch", "configmaps", "");
        gateway.successful(
                gateway.send(
                        "alice",
                        "PATCH",
                        maps + "/a",
                        object("a", "bad"),
                        "User-Agent",
                        "tool/1.0 (linux)",
                        "Audit-ID",
                        "id-1"));

        JsonNode change =
                gateway.changes(
                                "",
                                "object.resource=configmaps,object.namespace=story,object.name=a",
                                1)
                        .getFirst();
        JsonNode request =
                gateway.get(
                                "",
                                GROUP
                                        + "/changes/"
                                        + change.at("/metadata/name").asText()
                                        + "/undo")
                        .path("request");
        gateway.write(
                request.path("method").asText(),
                request.path("path").asText(),
                request.path("body").toString());

        assertThat(change.path("author").valueStream().map(JsonNode::asText))
                .containsExactly("alice", "leme-admin", "tool/1.0", "patch", "id-1");
        assertThat(change.at("/differences/0").valueStream().map(JsonNode::asText))
                .containsExactly("data.k", "good", "bad");
        assertThat(gateway.get("", maps + "/a").at("/data/k").asText()).isEqualTo("good");
    }

    @Test
    void theGarbageCollectorWritesUnderItsName() throws Exception {
        String maps = gateway.createNamespace("garbage") + "/configmaps";
        gateway.write(
                "POST",
                maps,
                """
                {'metadata': {'name': 'orphan', 'ownerReferences': [
                  {'apiVersion': 'v1', 'kind': 'Secret', 'name': 'gone', 'uid': '1'}]}}
                """);
        Eventually.assertEventually(
                () -> assertThat(gateway.status("", maps + "/orphan")).isEqualTo(404));

        JsonNode author = gateway.changes("", "object.name=orphan", 10).getFirst().path("author");

        assertThat(author.path("user").asText()).endsWith(":generic-garbage-collector");
        assertThat(author.path("client").asText()).isEqualTo("generic-garbage-collector");
        assertThat(author.path("verb").asText()).isEqualTo("delete");
        Eventually.assertEventually(
                () -> assertThat(gateway.auditLog()).contains(author.required("auditID").asText()));
    }

    @Test
    void aMomentIsFoundByItsTimeAndAgesCountFromIt() throws Exception {
        String namespaces = "/api/v1/namespaces";
        String time =
                gateway.get("", GROUP + "/moments/" + gateway.firstRevision())
                        .path("time")
                        .asText();
        Instant created =
                Instant.parse(
                        gateway.get("", objectsAt(time, namespaces + "/default"))
                                .at("/metadata/creationTimestamp")
                                .asText());
        Eventually.eventually(() -> Instant.now().isAfter(Instant.parse(time).plusMillis(1100)));

        JsonNode table =
                gateway.get(
                        "",
                        objectsAt(time, namespaces + "?fieldSelector=metadata.name%3Ddefault"),
                        "Accept",
                        "application/json;as=Table;v=v1;g=meta.k8s.io");

        assertThat(table.at("/rows/0/cells/2").asText())
                .isEqualTo(HumanDuration.of(Duration.between(created, Instant.parse(time))));
    }

    @Test
    void wrongMomentsAndSelectorsAreExplained() throws Exception {
        Map<String, String> errors =
                Map.of(
                        GROUP + "/moments/noon",
                        "is not a valid moment",
                        GROUP + "/moments/0",
                        "is not a valid moment",
                        GROUP + "/moments/999999999",
                        "has not reached",
                        GROUP + "/moments/2001-01-01T00:00:00Z",
                        "is before the history",
                        GROUP + "/changes/999999999.0",
                        "not found",
                        GROUP + "/changes?continue=abc",
                        "invalid continue token",
                        changesOf("author.user=a"),
                        "field label not supported",
                        changesOf("object.name!=a"),
                        "only be selected by =",
                        changesOf("object.resource=masterleases"),
                        "not the plural of a stored resource");

        for (Map.Entry<String, String> each : errors.entrySet()) {
            assertThat(gateway.send("", "GET", each.getKey(), "").body()).contains(each.getValue());
        }
        assertThat(
                        gateway.send(
                                        "",
                                        "POST",
                                        GROUP + "/comparisons",
                                        comparison("{'form': '1'}"))
                                .body())
                .contains("spec.form", "spec.from");
    }

    @Test
    void pagesMissNoChangeOfARevisionAndKeysThatAreNoObjectsNeverAppear() throws Exception {
        long before = put("/registry/masterleases/192.0.2.1", "{}");
        List<String> names = List.of("a", "b", "c");
        List<Operation> puts =
                names.stream()
                        .<Operation>map(name ->
                                Operation.put(
                                        damaged(name),
                                        ByteSequence.utf8("k8s:enc:aescbc:v1:lost:x")))
                        .toList();
        long revision = gateway.store().kv().txn(new Txn(List.of(), puts, List.of())).revision();
        long last = put("/registry/other.example.com/things/a", "not an object");
        gateway.store()
                .kv()
                .txn(
                        Txn.of(
                                names.stream()
                                        .<Operation>map(name -> Operation.delete(damaged(name)))
                                        .toArray(Operation[]::new)));

        List<JsonNode> changes =
                gateway.changes(
                        "",
                        "object.namespace=damaged,since=%d,until=%d".formatted(before - 1, last),
                        1);

        assertThat(changes)
                .map(each -> each.at("/metadata/name").asText())
                .containsExactly(revision + ".2", revision + ".1", revision + ".0");
        assertThat(changes).allMatch(each -> each.has("unreadable"));
        assertThat(gateway.log("", "since=2001-01-01T00:00:00Z"))
                .contains("Added namespaces/default")
                .noneMatch(line -> line.matches(".*(192.0.2.1|things|ranges|masterleases).*"));
        HttpResponse<String> past =
                gateway.send("", "GET", objectsAt(revision, "/api/v1/secrets"), "");
        assertThat(gateway.successful(past).toString()).doesNotContain("damaged");
        assertThat(past.headers().allValues("warning"))
                .singleElement()
                .asString()
                .contains("left out");
        var terminal =
                new TestTerminal(gateway.kubeconfig().getParent())
                        .with("KUBECONFIG", gateway.kubeconfig());
        assertThat(terminal.failure("get secrets -A --at " + revision)).contains("incomplete");
    }

    @Test
    void heartbeatsCanBeSelectedAndAreLeftOutOfAComparison() throws Exception {
        String maps = gateway.createNamespace("beats") + "/configmaps";
        String leases = "/apis/coordination.k8s.io/v1/namespaces/beats/leases";
        gateway.write("POST", maps, object("back", "1"));
        gateway.write("POST", maps, object("changed", "1"));
        long from =
                gateway.write(
                        "POST",
                        leases,
                        "{'metadata': {'name': 'a'}, 'spec': {'holderIdentity': 'a'}}");
        gateway.write(
                "PATCH", leases + "/a", "{'spec': {'renewTime': '2001-01-01T00:00:00.000000Z'}}");
        gateway.write("PATCH", maps + "/changed", object("changed", "2"));
        gateway.write("PATCH", maps + "/back", object("back", "2"));
        gateway.write("PATCH", maps + "/back", object("back", "1"));

        JsonNode status =
                gateway.compare("", "{'from': '%d', 'namespace': 'beats'}".formatted(from));

        assertThat(gateway.log("", "object.namespace=beats,heartbeat=true"))
                .containsExactly("Modified leases/a");
        assertThat(gateway.log("", "object.namespace=beats,object.resource=leases,heartbeat=false"))
                .containsExactly("Added leases/a");
        assertThat(lines(status.path("items")))
                .filteredOn(line -> !line.startsWith("Added"))
                .containsExactly("Modified configmaps/changed");
        assertThat(status.path("heartbeats").asInt()).isOne();
    }

    @Test
    void customObjectsKeepTheirChangesWhenTheirKindIsGone() throws Exception {
        String widgets = "/apis/example.com/v1/namespaces/default/widgets";
        gateway.write(
                "POST",
                DEFINITIONS,
                """
                {'metadata': {'name': 'widgets.example.com'}, 'spec': {
                  'group': 'example.com', 'scope': 'Namespaced',
                  'names': {'plural': 'widgets', 'kind': 'Widget'},
                  'versions': [{'name': 'v1', 'served': true, 'storage': true,
                    'schema': {'openAPIV3Schema': {'type': 'object'}}}]}}
                """);
        Eventually.assertEventually(() ->
                gateway.write(
                        "POST",
                        widgets,
                        "{'apiVersion': 'example.com/v1', 'kind': 'Widget', 'metadata':"
                                + " {'name': 'a'}}"));
        assertThat(gateway.get("", objectsAt("now", widgets)).path("items")).hasSize(1);

        gateway.write("DELETE", DEFINITIONS + "/widgets.example.com", "");
        Eventually.assertEventually(() -> assertThat(gateway.status("", widgets)).isEqualTo(404));

        List<JsonNode> changes =
                gateway.changes("", "object.group=example.com,object.resource=widgets", 10);
        assertThat(lines(changes)).containsExactly("Deleted widgets/a", "Added widgets/a");
        assertThat(gateway.log("", "object.namespace=default")).contains("Deleted widgets/a");
        String deletion = GROUP + "/changes/" + changes.getFirst().at("/metadata/name").asText();
        assertThat(gateway.get("", deletion).at("/before/kind").asText()).isEqualTo("Widget");
        assertThat(gateway.get("", deletion + "/undo").at("/warnings/0").asText())
                .contains("not served");
    }

    @Test
    void theGroupIsDiscoveredAndWritesNothing() throws Exception {
        assertThat(gateway.get("", GROUP).toString())
                .contains("changes/undo", "moments/objects", "comparisons")
                .doesNotContain("watch");
        assertThat(gateway.get("", "/apis/apiregistration.k8s.io/v1/apiservices").toString())
                .doesNotContain("history");
    }

    @Test
    void theOpenApiDocumentHasEachFieldOfTheAnswers() throws Exception {
        String maps = gateway.createNamespace("described") + "/configmaps";
        long from = gateway.write("POST", maps, object("a", "1"));
        long change = gateway.write("PUT", maps + "/a", object("a", "2"));
        JsonNode schemas = gateway.get("", "/openapi/v3" + GROUP).at("/components/schemas");

        for (JsonNode answer :
                List.of(
                        gateway.get("", GROUP + "/moments/now"),
                        gateway.get("", GROUP + "/changes/" + change + ".0"),
                        gateway.get("", GROUP + "/stores/main"),
                        gateway.successful(
                                gateway.send(
                                        "",
                                        "POST",
                                        GROUP + "/comparisons",
                                        comparison("{'from': '%d'}".formatted(from)))))) {
            assertDescribed(
                    answer,
                    schemas.required("io.leme.history.v1alpha1." + answer.path("kind").asText()));
        }
    }

    private static void assertDescribed(JsonNode value, JsonNode schema) {
        if (schema.has("items")) {
            value.forEach(each -> assertDescribed(each, schema.path("items")));
        } else if (schema.has("properties")) {
            value.forEachEntry((name, field) ->
                    assertDescribed(field, schema.path("properties").required(name)));
        }
    }

    /// It is the last, because the other tests would have to read its changes too.
    @Test
    @Order(Integer.MAX_VALUE)
    void aLongHistoryIsReadInBoundedPagesAndManyKeysAreComparedInChunks() throws Exception {
        long from = putParts(0, 17_000, "old");
        putParts(4_998, 5_002, "new");
        putParts(16_999, 17_001, "new");
        long to = gateway.store().kv().delete(ByteSequence.utf8(PARTS + "10000")).revision();
        String parts = "object.group=many.example.com,until=" + to;

        JsonNode page = gateway.get("", changesOf(parts + ",object.name=00000"));
        JsonNode few =
                gateway.compare("", "{'from': '%d', 'group': 'many.example.com'}".formatted(from));
        JsonNode all = gateway.compare("", "{'from': 'oldest', 'group': 'many.example.com'}");

        assertThat(page.path("items")).isEmpty();
        assertThat(page.at("/metadata/continue").asText()).isNotEmpty();
        assertThat(gateway.log("", parts + ",object.name=00000"))
                .containsExactly("Added parts/00000");
        assertThat(few.path("items"))
                .map(each ->
                        each.path("type").asText().charAt(0) + each.at("/object/name").asText())
                .containsExactly(
                        "M04998", "M04999", "M05000", "M05001", "D10000", "M16999", "A17000");
        assertThat(few.path("truncated").asBoolean()).isFalse();
        assertThat(all.path("truncated").asBoolean()).isTrue();
    }

    /// Stores objects of a kind that has no definition, so that no cache follows them.
    ///
    /// @return the last revision
    private static long putParts(int first, int end, String value) {
        long revision = 0;
        for (int from = first; from < end; from += 100) {
            List<Operation> puts =
                    IntStream.range(from, Math.min(end, from + 100))
                            .<Operation>mapToObj(i ->
                                    Operation.put(
                                            ByteSequence.utf8(PARTS + "%05d".formatted(i)),
                                            part(i, value)))
                            .toList();
            revision = gateway.store().kv().txn(new Txn(List.of(), puts, List.of())).revision();
        }
        return revision;
    }

    private static ByteSequence part(int number, String value) {
        return ByteSequence.utf8(
                """
                {"apiVersion": "many.example.com/v1", "kind": "Part",
                  "metadata": {"name": "%05d"}, "value": "%s"}
                """
                        .formatted(number, value));
    }

    private static ByteSequence damaged(String name) {
        return ByteSequence.utf8("/registry/secrets/damaged/" + name);
    }

    private static long put(String key, String value) {
        return gateway.store()
                .kv()
                .put(ByteSequence.utf8(key), ByteSequence.utf8(value))
                .revision();
    }
}
