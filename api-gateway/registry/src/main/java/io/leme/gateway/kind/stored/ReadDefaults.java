package io.leme.gateway.kind.stored;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.GroupVersionKind;

/// What kube-apiserver adds when it reads an object that an old release has stored, and what a
/// write gets from its preparation instead of from defaults.
final class ReadDefaults {
    private ReadDefaults() {}

    static void apply(GroupVersionKind kind, ObjectNode object) {
        if (kind.group().isEmpty()
                && kind.kind().equals("PersistentVolumeClaim")
                && object.path("spec") instanceof ObjectNode spec) {
            claim(spec);
        }
    }

    /// The two fields of the source mirror each other.
    private static void claim(ObjectNode spec) {
        JsonNode reference = spec.path("dataSourceRef");
        if (spec.has("dataSource") && reference.isMissingNode()) {
            spec.set("dataSourceRef", spec.get("dataSource").deepCopy());
        } else if (!spec.has("dataSource")
                && reference instanceof ObjectNode local
                && local.path("namespace").asText("").isEmpty()) {
            spec.set("dataSource", local.deepCopy().without("namespace"));
        }
    }
}
