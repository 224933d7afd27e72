package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.meta.GroupVersionKind;

/// `PartialObjectMetadata`: objects reduced to their metadata, which is all that the garbage
/// collector and quota controllers read.
final class PartialObjectMetadata {
    private static final String KIND = "PartialObjectMetadata";
    private static final GroupVersionKind DAEMON_SET =
            new GroupVersionKind("apps", "v1", "DaemonSet");

    private PartialObjectMetadata() {}

    /// @param version of `meta.k8s.io`
    static ObjectNode of(ObjectNode object, String version) {
        return ofMetadata(metadata(object), version);
    }

    static ObjectNode ofMetadata(JsonNode metadata, String version) {
        ObjectNode partial = envelope(KIND, version);
        partial.set("metadata", metadata);
        return partial;
    }

    /// A list without its metadata and items, which the caller adds.
    static ObjectNode list(String version) {
        return envelope(KIND + "List", version);
    }

    private static ObjectNode envelope(String kind, String version) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("kind", kind)
                .put("apiVersion", "meta.k8s.io/" + version);
    }

    /// The template generation of a daemon set is left out, because Kubernetes makes it an
    /// annotation only in whole objects.
    private static JsonNode metadata(ObjectNode object) {
        if (!GroupVersionKind.of(object).equals(DAEMON_SET)) {
            return object.path("metadata");
        }
        ObjectNode metadata = object.path("metadata").deepCopy();
        ObjectNode annotations = metadata.withObjectProperty("annotations");
        annotations.remove("deprecated.daemonset.template.generation");
        if (annotations.isEmpty()) {
            metadata.remove("annotations");
        }
        return metadata;
    }
}
