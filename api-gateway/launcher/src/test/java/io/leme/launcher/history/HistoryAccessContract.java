package io.leme.launcher.history;

import static io.leme.launcher.history.HistoryGateway.GROUP;
import static io.leme.launcher.history.HistoryGateway.changesOf;
import static io.leme.launcher.history.HistoryGateway.lines;
import static io.leme.launcher.history.HistoryGateway.object;
import static io.leme.launcher.history.HistoryGateway.objectsAt;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.client.history.ChangesQuery;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.fixtures.Eventually;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What users with few permissions, the store and the audit log get to see of the past.
abstract class HistoryAccessContract extends ConsoleAccessContract {
    /// In base64, as it is in a Secret.
    private static final String PASSWORD = "WnE3eEsydlI5bVdiNFRm";

    @Test
    void theGroupNeedsItsOwnPermission() throws Exception {
        gateway.grant("reader", "", "list", "configmaps", "");

        for (String path :
                List.of(
                        GROUP + "/changes",
                        GROUP + "/moments/now",
                        objectsAt("now", "/api/v1/configmaps"))) {
            assertThat(gateway.status("reader", path)).as(path).isEqualTo(403);
        }
    }

    @Test
    void thePermissionForTheGroupAloneShowsNoObject() throws Exception {
        String maps = gateway.createNamespace("hidden") + "/configmaps";
        long revision = gateway.write("POST", maps, object("a", "1"));
        gateway.grantHistory("stranger");

        assertThat(gateway.log("stranger", "")).isEmpty();
        assertThat(gateway.log("stranger", "object.namespace=hidden")).isEmpty();
        assertThat(gateway.log("stranger", "object.resource=configmaps,object.name=a")).isEmpty();
        assertThat(gateway.compare("stranger", "{'from': 'oldest'}").path("items")).isEmpty();
        assertThat(
                        gateway.status(
                                "stranger",
                                changesOf("object.resource=configmaps,object.namespace=hidden")))
                .isEqualTo(403);
        for (String path : List.of(maps, maps + "/a", maps + "/none", "/api/v1/configmaps")) {
            assertThat(gateway.status("stranger", objectsAt(revision, path))).isEqualTo(403);
        }
        for (String path : List.of(".0", ".0/undo")) {
            HttpResponse<String> response =
                    gateway.send("stranger", "GET", GROUP + "/changes/" + revision + path, "");
            assertThat(response.statusCode()).isEqualTo(404);
            assertThat(response.body()).doesNotContain("hidden", "configmaps");
        }
    }

    @Test
    void anUndoTellsNothingAboutObjectsThatItsCallerMayNotRead() throws Exception {
        String namespace = gateway.createNamespace("probed");
        String accounts = namespace + "/serviceaccounts";
        gateway.write("POST", namespace + "/secrets", object("s", PASSWORD));
        gateway.write("POST", accounts, "{'metadata': {'name': 'a'}, 'secrets': [{'name': 's'}]}");
        long change = gateway.write("PATCH", accounts + "/a", "{'secrets': null}");
        String undo = GROUP + "/changes/" + change + ".0/undo";
        gateway.grantHistory("prober");
        gateway.grant("prober", "probed", "get", "serviceaccounts", "");
        var whileItExists = gateway.get("prober", undo);
        assertThat(whileItExists.path("warnings").toString()).contains("not checked", "Secret s");
        assertThat(gateway.get("", undo).path("warnings")).isEmpty();

        gateway.write("DELETE", namespace + "/secrets/s", "");

        assertThat(gateway.get("prober", undo)).isEqualTo(whileItExists);
        assertThat(gateway.get("", undo).toString()).contains("Secret s does not exist");
    }

    @Test
    void aRightForOneNameShowsThatObjectWhileItLasts() throws Exception {
        String maps = gateway.createNamespace("named") + "/configmaps";
        long own = gateway.write("POST", maps, object("own", "1"));
        long other = gateway.write("POST", maps, object("other", "1"));
        gateway.grantHistory("narrow");
        gateway.grant("narrow", "named", "get", "configmaps", "own");

        assertThat(gateway.log("narrow", "object.name=own"))
                .containsExactly("Added configmaps/own");
        assertThat(gateway.log("narrow", "object.namespace=named")).isEmpty();
        assertThat(gateway.status("narrow", GROUP + "/changes/" + own + ".0")).isEqualTo(200);
        assertThat(gateway.status("narrow", GROUP + "/changes/" + other + ".0")).isEqualTo(404);
        assertThat(gateway.status("narrow", objectsAt(other, maps + "/own"))).isEqualTo(200);
        assertThat(gateway.status("narrow", objectsAt(other, maps + "/other"))).isEqualTo(403);
        assertThat(gateway.status("narrow", objectsAt(other, maps))).isEqualTo(403);

        gateway.write("DELETE", HistoryGateway.RBAC + "/namespaces/named/rolebindings", "");

        Eventually.assertEventually(() ->
                assertThat(gateway.status("narrow", objectsAt(other, maps + "/own")))
                        .isEqualTo(403));
    }

    @Test
    void theEarlierLifeOfANamespaceNeedsTheRightInAllNamespaces() throws Exception {
        String namespace = gateway.createNamespace("reused");
        String maps = namespace + "/configmaps";
        long earlier = gateway.write("POST", maps, object("a", "earlier"));
        gateway.write("POST", maps, object("b", "earlier"));
        long full = gateway.get("", GROUP + "/moments/now").path("revision").asLong();
        String earlierToken =
                gateway.get("", objectsAt(full, maps + "?limit=1"))
                        .at("/metadata/continue")
                        .asText();
        gateway.write("DELETE", maps, "");
        gateway.write("DELETE", namespace, "");
        gateway.write("PUT", namespace + "/finalize", "{'metadata': {'name': 'reused'}}");
        Eventually.assertEventually(() -> gateway.createNamespace("reused"));
        Eventually.assertEventually(() -> gateway.write("POST", maps, object("a", "later")));
        gateway.grantHistory("tenant");
        gateway.grant("tenant", "reused", "*", "*", "");
        String ofA = "object.resource=configmaps,object.namespace=reused,object.name=a";

        assertThat(gateway.log("tenant", ofA)).containsExactly("Added configmaps/a");
        assertThat(gateway.log("tenant", "")).doesNotContain("Added configmaps/b");
        assertThat(gateway.log("tenant", "object.resource=namespaces,object.name=reused"))
                .containsExactly("Added namespaces/reused");
        assertThat(gateway.status("tenant", GROUP + "/changes/" + earlier + ".0")).isEqualTo(404);
        assertThat(gateway.status("tenant", objectsAt("now", maps))).isEqualTo(200);
        for (String path : List.of(maps, maps + "/a", namespace)) {
            assertThat(gateway.status("tenant", objectsAt(earlier, path))).isEqualTo(403);
        }
        assertThat(gateway.status("tenant", objectsAt("now", maps + "?continue=" + earlierToken)))
                .isEqualTo(400);
        String spec =
                "{'from': '%d', 'resource': 'configmaps', 'name': 'a', 'namespace': 'reused'}"
                        .formatted(earlier);
        assertThat(lines(gateway.compare("tenant", spec).path("items")))
                .containsExactly("Added configmaps/a");
        assertThat(lines(gateway.compare("", spec).path("items")))
                .containsExactly("Deleted configmaps/a", "Added configmaps/a");

        gateway.grant("tenant", "", "get", "configmaps", "");

        assertThat(gateway.log("tenant", ofA)).hasSize(3);
        assertThat(gateway.status("tenant", objectsAt(earlier, maps + "/a"))).isEqualTo(200);
    }

    @Test
    void aConstrainedImpersonationCoversOnlyItsOwnResources() throws Exception {
        String namespace = gateway.createNamespace("borrowed");
        gateway.write("POST", namespace + "/secrets", object("a", PASSWORD));
        gateway.write("POST", namespace + "/configmaps", object("a", "1"));
        gateway.grant("boss", "", "*", "*", "");
        gateway.grant(HistoryGateway.DEPUTY, "", "impersonate:user-info", "users", "boss");
        gateway.grant(HistoryGateway.DEPUTY, "", "impersonate-on:user-info:list", "changes", "");
        gateway.grant(HistoryGateway.DEPUTY, "", "impersonate-on:user-info:list", "configmaps", "");

        JsonNode list =
                gateway.successful(
                        gateway.getByDeputy("boss", changesOf("object.namespace=borrowed")));

        assertThat(lines(list.path("items")))
                .contains("Added configmaps/a")
                .doesNotContain("Added secrets/a");
    }

    @Test
    void aSecretIsEncryptedInTheStoreMaskedInDifferencesAndNotAudited() throws Exception {
        String secrets = gateway.createNamespace("vault") + "/secrets";
        long created = gateway.write("POST", secrets, object("a", PASSWORD));
        String change =
                GROUP
                        + "/changes/"
                        + gateway.write("PUT", secrets + "/a", object("a", "bmV3"))
                        + ".0";

        assertThat(gateway.changes("", "object.namespace=vault", 10).toString())
                .contains("***")
                .doesNotContain(PASSWORD);
        assertThat(
                        gateway.compare(
                                        "",
                                        "{'from': '%d', 'namespace': 'vault'}".formatted(created))
                                .toString())
                .contains("***")
                .doesNotContain(PASSWORD);
        for (String path :
                List.of(
                        change,
                        change + "/undo",
                        objectsAt(created, secrets),
                        objectsAt(created, secrets + "/a"))) {
            assertThat(gateway.get("", path).toString()).contains(PASSWORD);
        }
        assertThat(gateway.auditLog())
                .contains(change + "/undo", "/objects" + secrets + "/a")
                .doesNotContain(PASSWORD);
        for (String read :
                List.of(
                        "changes\\?.*\"verb\":\"list",
                        "comparisons\",\"verb\":\"list",
                        "\\.0\",\"verb\":\"get",
                        "/undo\",\"verb\":\"get",
                        "/secrets\",\"verb\":\"list",
                        "/secrets/a\",\"verb\":\"get")) {
            assertThat(gateway.auditLog())
                    .containsPattern(
                            "\"level\":\"Metadata\".*"
                                    + GROUP
                                    + ".*"
                                    + read
                                    + ".*\"resource\":\"secrets\",\"namespace\":\"vault\"");
        }
        var stored =
                ChangesQuery.of(KeyRange.prefix(ByteSequence.utf8("/registry/secrets/vault/")));
        assertThat(gateway.store().history().changes(stored).changes())
                .hasSize(2)
                .map(each ->
                        new String(
                                each.event().kv().value().toByteArray(),
                                StandardCharsets.ISO_8859_1))
                .allMatch(value -> value.startsWith("k8s:enc:") && !value.contains(PASSWORD));
    }

    @Test
    void thePastHasOnlyGetsAndListsOfStoredObjects() throws Exception {
        String pod = "/api/v1/namespaces/default/pods/a";
        Map<String, Integer> refused =
                Map.of(
                        "/api/v1/pods?watch=true",
                        405,
                        "/api/v1/watch/pods",
                        405,
                        pod + "/log",
                        400,
                        pod + "/proxy/x",
                        400,
                        "/api/v1/componentstatuses",
                        400,
                        GROUP + "/changes",
                        400,
                        "/metrics",
                        400,
                        "/api/v1/pods?resourceVersion=2",
                        400,
                        "/api/v1/namespaces/default/nodes",
                        404,
                        "/api/v1/namespaces/default%252Fx/secrets/a",
                        404);

        for (Map.Entry<String, Integer> each : refused.entrySet()) {
            assertThat(gateway.status("", objectsAt("now", each.getKey())))
                    .as(each.getKey())
                    .isEqualTo(each.getValue());
        }
        assertThat(
                        gateway.send(
                                        "",
                                        "DELETE",
                                        objectsAt("now", "/api/v1/namespaces/default"),
                                        "")
                                .statusCode())
                .isEqualTo(405);
    }

    @Test
    void theOrdinaryApiKeepsItsWindow() throws Exception {
        String namespaces = "/api/v1/namespaces";
        long old = gateway.firstRevision();
        String token =
                gateway.get("", objectsAt(old, namespaces + "?limit=1"))
                        .at("/metadata/continue")
                        .asText();
        gateway.createNamespace("window");

        String exact = namespaces + "?resourceVersionMatch=Exact&resourceVersion=" + old;
        Eventually.assertEventually(() -> assertThat(gateway.status("", exact)).isEqualTo(410));

        assertThat(gateway.status("", namespaces + "?limit=1&continue=" + token)).isEqualTo(410);
        assertThat(
                        gateway.get("", objectsAt(old, namespaces + "?continue=" + token))
                                .findValuesAsText("name"))
                .contains("kube-system")
                .doesNotContain("default", "window");
    }
}
