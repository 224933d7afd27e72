package io.leme.machinery.meta;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Operations on JSON trees that Jackson lacks.
public final class JsonFields {
    private JsonFields() {}

    /// Omits an empty text, as Go's `omitempty` does.
    public static void putUnlessEmpty(ObjectNode json, String field, String text) {
        if (!text.isEmpty()) {
            json.put(field, text);
        }
    }

    /// Gives a field of a structure the value that it has in another one, or removes it.
    public static void copy(JsonNode from, ObjectNode to, String field) {
        if (from.has(field)) {
            to.set(field, from.get(field).deepCopy());
        } else {
            to.remove(field);
        }
    }

    /// The value at a path of field names; a missing node if there is none.
    public static JsonNode at(JsonNode object, List<String> path) {
        JsonNode node = object;
        for (String name : path) {
            node = node.path(name);
        }
        return node;
    }

    /// The first element of a list whose field has this text; a missing node if there is none.
    public static JsonNode find(JsonNode list, String field, String text) {
        for (JsonNode element : list) {
            if (text.equals(element.path(field).textValue())) {
                return element;
            }
        }
        return MissingNode.getInstance();
    }

    /// A copy with sorted keys at all levels, as Go's encoder writes a map.
    public static JsonNode sorted(JsonNode value) {
        if (value instanceof ArrayNode list) {
            return list.arrayNode().addAll(list.valueStream().map(JsonFields::sorted).toList());
        }
        if (value instanceof ObjectNode object) {
            Map<String, JsonNode> fields = new TreeMap<>();
            object.forEachEntry((name, field) -> fields.put(name, sorted(field)));
            return object.objectNode().setAll(fields);
        }
        return value;
    }
}
