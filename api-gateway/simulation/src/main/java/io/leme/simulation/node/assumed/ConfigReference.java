package io.leme.simulation.node.assumed;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A Secret or ConfigMap that a pod needs.
///
/// @param keys those that it must have
record ConfigReference(ConfigKind kind, String name, List<String> keys) {
    private static final Map<String, ConfigKind> FIELDS =
            Map.of(
                    "secret",
                    ConfigKind.SECRET,
                    "secretRef",
                    ConfigKind.SECRET,
                    "secretKeyRef",
                    ConfigKind.SECRET,
                    "configMap",
                    ConfigKind.CONFIG_MAP,
                    "configMapRef",
                    ConfigKind.CONFIG_MAP,
                    "configMapKeyRef",
                    ConfigKind.CONFIG_MAP);

    /// The references of volumes and variables that are not optional.
    static List<ConfigReference> of(KubeObject pod) {
        List<ConfigReference> found = new ArrayList<>();
        collect(pod.spec(), found);
        return found;
    }

    private static void collect(JsonNode node, List<ConfigReference> found) {
        if (node.isArray()) {
            node.forEach(each -> collect(each, found));
        }
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            ConfigKind kind = FIELDS.get(field.getKey());
            JsonNode value = field.getValue();
            String name = value.path("secretName").asText(value.path("name").asText(""));
            if (kind == null) {
                collect(value, found);
            } else if (!name.isEmpty() && !value.path("optional").asBoolean()) {
                found.add(new ConfigReference(kind, name, value.findValuesAsText("key")));
            }
        }
    }

    boolean lacksKeyIn(KubeObject object) {
        JsonNode tree = object.tree();
        return keys.stream()
                .anyMatch(key -> !tree.path("data").has(key) && !tree.path("binaryData").has(key));
    }
}
