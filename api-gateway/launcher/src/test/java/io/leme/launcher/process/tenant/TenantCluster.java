package io.leme.launcher.process.tenant;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.leme.fixtures.Promised;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// An API server that has the objects of `setup.yaml` and `objects.yaml`.
///
/// @param targets of all that the server's discovery lists
record TenantCluster(TenantClient client, List<Target> targets) {
    static final Path FOLDER = Path.of("src/test/resources/io/leme/launcher/process/tenant");

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String CLUSTER_ROLES = "/apis/rbac.authorization.k8s.io/v1/clusterroles";
    private static final List<String> AGGREGATED_ROLES = List.of("view", "edit", "admin");

    /// Creates the objects that are missing, and waits until all callers have their rights.
    static TenantCluster fill(TenantClient client) throws IOException {
        for (JsonNode object : yaml("setup.yaml")) {
            client.create(((ObjectNode) object).remove("path").asText(), object);
        }
        assertEventually(
                () -> assertThat(client.read("/apis/example.com/v1").path("resources")).hasSize(5));
        assertEventually(() -> assertThat(client.read("/apis").toString()).contains("example.com"));
        JsonNode bodies = yaml("objects.yaml");
        var cluster = new TenantCluster(client, discover(client, bodies));
        bodies.fieldNames().forEachRemaining(cluster::createObjects);
        var request = parse("{\"spec\":{\"expirationSeconds\":86400}}");
        JsonNode token = client.create("/api/v1/namespaces/own/serviceaccounts/own/token", request);
        client.useAccountToken(token.at("/status/token").asText());
        return cluster;
    }

    /// Does the work of kube-controller-manager for the roles `view`, `edit` and `admin`.
    void aggregateRoles() {
        for (String role : AGGREGATED_ROLES) {
            ObjectNode patch = JSON.createObjectNode();
            patch.putArray("rules").addAll(rulesToAggregate(role));
            String path = CLUSTER_ROLES + "/" + role;
            var request = new RawRequest("PATCH", path, RawRequest.MERGE_PATCH, patch.toString());
            assertThat(client.send(Caller.MASTER, request).code()).isEqualTo(200);
        }
    }

    /// Waits until the authorizers have seen the last object of each kind that they follow.
    void awaitRights() {
        for (String role : AGGREGATED_ROLES) {
            assertEventually(() ->
                    assertThat(client.read(CLUSTER_ROLES + "/" + role).path("rules"))
                            .containsAll(rulesToAggregate(role)));
        }
        for (Caller caller : List.of(Caller.values()).subList(2, Caller.values().length)) {
            awaitReadable(caller, "/api/v1/namespaces/own/configmaps/own");
        }
        awaitReadable(Caller.KUBELET, "/apis/storage.k8s.io/v1/volumeattachments/own");
        awaitReadable(Caller.KUBELET, "/apis/resource.k8s.io/v1/resourceslices/own");
    }

    /// Replaces the object `own` of a namespaced resource by a new one. A new pod has no node, so
    /// that it can be bound to one.
    void restore(Target changed) {
        Target collection =
                targets.stream()
                        .filter(each -> each.id().equals(changed.key()))
                        .findFirst()
                        .orElseThrow();
        if (collection.namespaced() && collection.verbs().contains("delete")) {
            String path = collection.path("own");
            ObjectNode body = collection.body("own", "own");
            if (body.get("spec") instanceof ObjectNode spec) {
                spec.remove("nodeName");
            }
            String atOnce = path + "/own?gracePeriodSeconds=0&propagationPolicy=Background";
            client.send(Caller.MASTER, new RawRequest("DELETE", atOnce, RawRequest.JSON, ""));
            client.send(
                    Caller.MASTER, new RawRequest("POST", path, RawRequest.JSON, body.toString()));
        }
    }

    private void awaitReadable(Caller caller, String path) {
        assertEventually(
                Promised.RULE_CHANGE,
                () ->
                        assertThat(client.send(caller, RawRequest.get(path)).code())
                                .as("%s reads %s", caller, path)
                                .isEqualTo(200));
    }

    private Set<JsonNode> rulesToAggregate(String role) {
        String selector = "?labelSelector=rbac.authorization.k8s.io/aggregate-to-" + role;
        Set<JsonNode> rules = new LinkedHashSet<>();
        for (JsonNode part : client.read(CLUSTER_ROLES + selector).path("items")) {
            part.path("rules").forEach(rules::add);
        }
        return rules;
    }

    private void createObjects(String key) {
        for (Target target : targets) {
            if (target.id().equals(key) && target.verbs().containsAll(List.of("create", "get"))) {
                for (String each : target.namespaced() ? List.of("own", "other") : List.of("own")) {
                    client.create(target.path(each), target.body("own", each));
                }
            }
        }
    }

    private static List<Target> discover(TenantClient client, JsonNode bodies) {
        List<Target> targets = new ArrayList<>();
        Set<String> plurals = new HashSet<>();
        for (String api : apis(client)) {
            JsonNode list = client.read(api);
            Map<String, JsonNode> entries = new LinkedHashMap<>();
            list.path("resources").forEach(each -> entries.put(each.path("name").asText(), each));
            for (String plural : entries.keySet().stream().sorted().toList()) {
                if (!plural.contains("/")) {
                    String key = plurals.add(plural) ? plural : plural + qualifier(api);
                    targets.addAll(new Listed(key, api, plural, bodies).targets(entries));
                }
            }
        }
        return targets;
    }

    /// The core group first, and the preferred version of each group before its others.
    private static List<String> apis(TenantClient client) {
        List<String> apis = new ArrayList<>(List.of("/api/v1"));
        for (JsonNode group : client.read("/apis").path("groups")) {
            for (JsonNode version : group.path("versions")) {
                apis.add("/apis/" + version.path("groupVersion").asText());
            }
        }
        return apis;
    }

    private static String qualifier(String api) {
        String[] segments = api.split("/", -1);
        return "." + segments[3] + "." + segments[2];
    }

    /// A resource that discovery lists.
    private record Listed(String key, String api, String plural, JsonNode bodies) {
        /// @param entries of the group and version, by name
        List<Target> targets(Map<String, JsonNode> entries) {
            assertThat(bodies.has(key)).as("objects.yaml has " + key).isTrue();
            String fixed = bodies.path(key).at("/metadata/name").asText("");
            String name = fixed.isEmpty() ? "own" : fixed;
            List<Target> targets = new ArrayList<>();
            targets.add(target(entries.get(plural), "", ""));
            targets.add(target(entries.get(plural), name, ""));
            entries.keySet().stream()
                    .filter(each -> each.startsWith(plural + "/"))
                    .sorted()
                    .map(each -> target(entries.get(each), name, each.split("/", -1)[1]))
                    .forEach(targets::add);
            return targets;
        }

        private Target target(JsonNode entry, String name, String subresource) {
            JsonNode own = bodies.path(key + "/" + subresource);
            ObjectNode template = (own.isObject() ? own : bodies.path(key)).deepCopy();
            String version = entry.path("group").asText() + "/" + entry.path("version").asText();
            template.put("kind", entry.path("kind").asText());
            template.put("apiVersion", entry.has("group") ? version : api.split("/", 3)[2]);
            List<String> verbs = entry.path("verbs").valueStream().map(JsonNode::asText).toList();
            boolean namespaced = entry.path("namespaced").asBoolean();
            return new Target(key, api, plural, namespaced, name, subresource, verbs, template);
        }
    }

    static ObjectNode parse(String json) {
        try {
            return (ObjectNode) JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode yaml(String file) throws IOException {
        return new YAMLMapper().readTree(FOLDER.resolve(file).toFile());
    }
}
