package io.leme.machinery.codec.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.status.ApiErrors;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Merges lists of objects whose elements are identified by a merge key.
///
/// @param key name of the field that identifies an element
/// @param element schema of the elements; null if unknown
record MergeKeyList(String key, @Nullable ObjectSchema element) {
    /// How often a patch may merge lists or objects into the same element. Each time costs as much
    /// as that element is large.
    private static final int MAX_NESTED_MERGES = 16;

    /// @param list present elements, owned by the caller
    /// @param change elements of the patch: directives, or objects that are merged into the element
    ///   with the same key or appended
    ArrayNode merge(ArrayNode list, ArrayNode change) {
        List<JsonNode> merged = new ArrayList<>();
        list.forEach(merged::add);
        Set<String> deleted = new HashSet<>();
        ArrayNode plain = JsonNodeFactory.instance.arrayNode();
        for (JsonNode each : change) {
            ObjectNode entry = asObject(each);
            switch (entry.path(StrategicMergePatch.DIRECTIVE).asText("")) {
                case "delete" -> deleted.add(keyOf(entry));
                case "replace" -> merged.clear();
                default -> plain.add(entry);
            }
        }
        if (!deleted.isEmpty()) {
            merged.removeIf(present -> deleted.contains(ElementOrder.identity(present, key)));
        }
        mergeElements(merged, plain);
        return ElementOrder.ordered(merged, plain, list, key);
    }

    private void mergeElements(List<JsonNode> merged, ArrayNode entries) {
        Map<String, Integer> positions = ElementOrder.positions(merged, key);
        int[] nestedMerges = new int[merged.size() + entries.size()];
        for (JsonNode each : entries) {
            ObjectNode entry = asObject(each);
            Integer position = positions.putIfAbsent(keyOf(entry), merged.size());
            if (position == null) {
                merged.add(StrategicMergePatch.cleaned(entry));
                continue;
            }
            if (entry.valueStream().anyMatch(JsonNode::isContainerNode)
                    && ++nestedMerges[position] > MAX_NESTED_MERGES) {
                throw ApiErrors.tooLarge(
                        "a strategic merge patch may name the element %s at most %d times"
                                .formatted(entry.get(key), MAX_NESTED_MERGES));
            }
            ObjectNode present = asObject(merged.get(position));
            merged.set(
                    position, StrategicMergePatch.mergeObject(present, entry.deepCopy(), element));
        }
    }

    private String keyOf(ObjectNode entry) {
        JsonNode value = entry.get(key);
        if (value == null) {
            throw ApiErrors.badRequest(
                    "map: " + entry + " does not contain declared merge key: " + key);
        }
        return JsonEquality.key(value);
    }

    private static ObjectNode asObject(JsonNode each) {
        if (each instanceof ObjectNode object) {
            return object;
        }

        throw ApiErrors.badRequest(
                "invalid strategic merge patch format: a list element is no object");
    }
}
