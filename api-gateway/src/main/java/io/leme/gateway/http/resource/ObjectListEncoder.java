package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.codec.ApiObject;
import io.leme.gateway.codec.JsonText;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.ResourceList;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Encodes lists of complete objects. As in Kubernetes, items omit their `kind` and `apiVersion`,
/// except those of custom kinds. The JSON of every object begins with these two fields, so omitting
/// them means skipping a fixed number of bytes.
final class ObjectListEncoder {
    private static final byte[] NOTHING_LEFT_OUT = {'{'};
    private static final int LARGEST_WHOLE = 128 * 1024;

    private ObjectListEncoder() {}

    /// @param custom whether the items include their kind
    static JsonListSource source(ResourceDefinition definition, ResourceList list, boolean custom) {
        return new JsonListSource(
                JsonText.compact(head(list, custom)),
                custom ? NOTHING_LEFT_OUT : itemHead(definition),
                list.items());
    }

    /// Whether the list is large enough to be sent in chunks. Smaller lists would not be compressed
    /// either.
    static boolean isLarge(ResourceList list) {
        long bytes = 0;
        for (ApiObject item : list.items()) {
            bytes += item.json().length;
            if (bytes > LARGEST_WHOLE) {
                return true;
            }
        }
        return false;
    }

    /// @param custom whether the items include their kind
    static ObjectNode tree(ResourceList list, boolean custom) {
        ObjectNode tree = head(list, custom);
        ArrayNode items = tree.putArray("items");
        for (ApiObject item : list.items()) {
            ObjectNode copy = item.tree().deepCopy();
            if (!custom) {
                copy.remove(List.of("kind", "apiVersion"));
            }
            items.add(copy);
        }
        return tree;
    }

    /// The metadata of a list in any representation.
    static ObjectNode metadata(ResourceList list) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        if (list.resourceVersion() != 0) {
            metadata.put("resourceVersion", Long.toString(list.resourceVersion()));
        }
        if (!list.continueToken().isEmpty()) {
            metadata.put("continue", list.continueToken());
        }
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
