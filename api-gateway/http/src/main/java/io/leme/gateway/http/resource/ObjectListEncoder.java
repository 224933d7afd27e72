package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.JsonFields;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// Encodes lists of complete objects. As in Kubernetes, items omit their `kind` and `apiVersion`,
/// except those of custom kinds. The JSON of every object begins with these two fields, so omitting
/// them means skipping a fixed number of bytes.
final class ObjectListEncoder {
    private ObjectListEncoder() {}

    /// @param custom whether the items include their kind
    static ListDocument document(ResourceDefinition definition, ResourceList list, boolean custom) {
        return new ListDocument(
                head(list, custom),
                "items",
                list.all(),
                custom ? (object, out) -> out.write(object.json()) : without(itemHead(definition)));
    }

    private static ListDocument.ItemWriter without(byte[] head) {
        return (object, out) -> {
            byte[] json = object.json();
            if (Arrays.mismatch(json, head) == head.length) {
                out.write('{');
                out.write(json, head.length, json.length - head.length);
            } else {
                out.write(JsonText.compact(object.copy().remove(List.of("kind", "apiVersion"))));
            }
        };
    }

    /// The metadata of a list in any representation.
    static ObjectNode metadata(ResourceList list) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        if (list.resourceVersion() != 0) {
            metadata.put("resourceVersion", Long.toString(list.resourceVersion()));
        }
        JsonFields.putUnlessEmpty(metadata, "continue", list.continueToken());
        list.remainingItemCount().ifPresent(count -> metadata.put("remainingItemCount", count));
        return metadata;
    }

    private static ObjectNode head(ResourceList list, boolean custom) {
        ObjectNode head = JsonNodeFactory.instance.objectNode();
        head.put("kind", list.listKind()).put("apiVersion", list.groupVersion().toString());
        ObjectNode metadata = metadata(list);
        // As in Kubernetes, a list of a custom kind has the token even if it is empty.
        head.set("metadata", custom ? metadata.put("continue", list.continueToken()) : metadata);
        return head;
    }

    private static byte[] itemHead(ResourceDefinition definition) {
        String head =
                "{\"kind\":\"%s\",\"apiVersion\":\"%s\","
                        .formatted(definition.kind().kind(), definition.kind().apiVersion());
        return head.getBytes(StandardCharsets.US_ASCII);
    }
}
