package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersionKind;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// `PartialObjectMetadata`: objects reduced to their metadata, which is all that the garbage
/// collector and quota controllers read.
final class PartialObjectMetadata {
    private static final String KIND = "PartialObjectMetadata";
    private static final GroupVersionKind DAEMON_SET =
            new GroupVersionKind("apps", "v1", "DaemonSet");

    /// The message of the items in the lists of all versions.
    static final GroupVersionKind V1 = new GroupVersionKind("meta.k8s.io", "v1", KIND);

    private PartialObjectMetadata() {}

    /// Cuts the metadata out of the text of an object.
    static byte[] json(ApiObject object, String version) {
        byte[] head =
                ("{\"kind\":\""
                                + KIND
                                + "\",\"apiVersion\":\"meta.k8s.io/"
                                + version
                                + "\",\"metadata\":")
                        .getBytes(StandardCharsets.US_ASCII);
        ByteBuffer metadata = metadata(object);
        return ByteBuffer.allocate(head.length + metadata.remaining() + 1)
                .put(head)
                .put(metadata)
                .put((byte) '}')
                .array();
    }

    static ListDocument document(ResourceList list, String version) {
        ObjectNode head = list(version).set("metadata", ObjectListEncoder.metadata(list));
        return new ListDocument(
                head, "items", list.all(), (object, out) -> out.write(json(object, version)));
    }

    /// @param version of `meta.k8s.io`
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
    private static ByteBuffer metadata(ApiObject object) {
        ObjectNode view = object.view();
        if (!view.path("kind").asText("").equals(DAEMON_SET.kind())
                || !GroupVersionKind.of(view).equals(DAEMON_SET)) {
            return object.metadataJson();
        }
        ObjectNode metadata = view.path("metadata").deepCopy();
        ObjectNode annotations = metadata.withObjectProperty("annotations");
        annotations.remove("deprecated.daemonset.template.generation");
        if (annotations.isEmpty()) {
            metadata.remove("annotations");
        }
        return ByteBuffer.wrap(JsonText.compact(metadata));
    }
}
