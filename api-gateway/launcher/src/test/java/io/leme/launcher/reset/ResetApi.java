package io.leme.launcher.reset;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.launcher.process.RawClient;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The requests of the tests of resets. Bodies are YAML.
record ResetApi(RawClient client) {
    static final String GROUP = "/apis/simulation.leme.io/v1alpha1/";

    private static final JsonMapper JSON = new JsonMapper();

    /// @param headers further ones, names and values in turn
    HttpResponse<String> send(String method, String path, String body, String... headers)
            throws Exception {
        List<String> all = new ArrayList<>(List.of("Content-Type", "application/yaml"));
        all.addAll(List.of(headers));
        return client.send(method, path, body, all.toArray(String[]::new));
    }

    JsonNode create(String path, String object) throws Exception {
        return json(send("POST", path, object));
    }

    JsonNode get(String path) throws Exception {
        return json(send("GET", path, ""));
    }

    /// @param patch a JSON merge patch with single quotes
    HttpResponse<String> patch(String path, String patch) throws Exception {
        return client.sendJson("PATCH", path, patch.replace('\'', '"'));
    }

    static String named(String kind, String name) {
        return "{apiVersion: simulation.leme.io/v1alpha1, kind: %s, metadata: {name: '%s'}}"
                .formatted(kind, name);
    }

    void save(String name) throws Exception {
        JsonNode saved = create(GROUP + "clustersnapshots", named("ClusterSnapshot", name));
        assertThat(saved.at("/status/idle").asBoolean())
                .as("the controllers came to rest")
                .isTrue();
    }

    /// @return its revision
    long reset(String name) throws Exception {
        return create(GROUP + "clusterresets", named("ClusterReset", name))
                .at("/status/revision")
                .asLong();
    }

    /// Saving waits for that.
    void awaitIdle() throws Exception {
        save("idle");
        json(send("DELETE", GROUP + "clustersnapshots/idle", ""));
    }

    /// The objects of all stored kinds by their paths, without resource versions and heartbeats.
    Map<String, JsonNode> objects() throws Exception {
        List<String> roots = new ArrayList<>(List.of("/api/v1"));
        get("/apis")
                .path("groups")
                .forEach(group ->
                        roots.add("/apis/" + group.at("/preferredVersion/groupVersion").asText()));
        Map<String, JsonNode> objects = new TreeMap<>();
        for (String root : roots) {
            for (JsonNode resource : get(root).path("resources")) {
                if (resource.path("verbs").toString().contains("watch")) {
                    addAll(root, resource.path("name").asText(), objects);
                }
            }
        }
        return objects;
    }

    private void addAll(String root, String resource, Map<String, JsonNode> objects)
            throws Exception {
        for (JsonNode item : get(root + "/" + resource + "?resourceVersion=0").path("items")) {
            ObjectNode metadata = item.withObjectProperty("metadata");
            metadata.remove("resourceVersion");
            String namespace = metadata.path("namespace").asText("");
            String scope = namespace.isEmpty() ? "" : "/namespaces/" + namespace;
            String path = root + scope + "/" + resource + "/" + metadata.path("name").asText();
            objects.put(
                    path,
                    namespace.equals("kube-node-lease") && resource.equals("leases")
                            ? item.at("/spec/holderIdentity")
                            : item);
        }
    }

    private static JsonNode json(HttpResponse<String> response) throws IOException {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 202);
        return JSON.readTree(response.body());
    }
}
