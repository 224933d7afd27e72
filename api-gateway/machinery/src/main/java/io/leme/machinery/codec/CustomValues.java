package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.syntax.WholeNumbers;
import io.leme.machinery.codec.text.SettledParts;
import java.util.Iterator;
import java.util.Map;

/// Puts the values of a custom kind into the form in which Kubernetes validates and stores them.
///
/// - A null in a field or map is dropped if its schema is neither nullable nor has a default. One
///   with a default is replaced later.
/// - A number such as `3.0` becomes an integer.
final class CustomValues {
    private CustomValues() {}

    /// @param value changed in place
    /// @param schema OpenAPI schema; a missing node for values without one
    /// @return the value, or the integer that replaces it
    static JsonNode normalize(JsonNode value, JsonNode schema, SettledParts settled) {
        if (!value.isContainerNode()) {
            return WholeNumbers.asInteger(value);
        }
        if (settled.contains(value, CustomValues.class, schema)) {
            return value;
        }
        if (value instanceof ObjectNode object) {
            JsonNode others = schema.path("additionalProperties");
            Iterator<Map.Entry<String, JsonNode>> fields = object.properties().iterator();
            while (fields.hasNext()) {
                Map.Entry<String, JsonNode> field = fields.next();
                JsonNode known = schema.path("properties").path(field.getKey());
                JsonNode inner = known.isObject() ? known : others;
                if (isDropped(field.getValue(), inner)) {
                    fields.remove();
                } else {
                    field.setValue(normalize(field.getValue(), inner, settled));
                }
            }
        } else if (value instanceof ArrayNode list) {
            JsonNode items = schema.has("items") ? schema.get("items") : MissingNode.getInstance();
            for (int i = 0; i < list.size(); i++) {
                list.set(i, normalize(list.get(i), items, settled));
            }
        }
        settled.add(value, CustomValues.class, schema);
        return value;
    }

    private static boolean isDropped(JsonNode value, JsonNode schema) {
        return value.isNull()
                && schema.isObject()
                && !schema.path("nullable").asBoolean(false)
                && !schema.has("default");
    }
}
