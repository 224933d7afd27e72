package io.leme.machinery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.syntax.WholeNumbers;
import io.leme.machinery.codec.text.SettledParts;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Puts the values of a custom kind into the form in which Kubernetes validates and stores them.
///
/// - A null in a field or map is dropped if its schema is neither nullable nor has a default. One
///   with a default is replaced later.
/// - A number such as `3.0` becomes an integer.
final class CustomValues {
    private CustomValues() {}

    /// The metadata is left out, because it has the types of built-in kinds.
    ///
    /// @param object changed in place
    /// @param schema OpenAPI schema
    static void normalize(ObjectNode object, JsonNode schema, SettledParts settled) {
        normalizeFields(object, schema, "metadata", settled);
    }

    /// @param value changed in place
    /// @param schema a missing node for values without one
    /// @return the value, or the integer that replaces it
    private static JsonNode normalized(JsonNode value, JsonNode schema, SettledParts settled) {
        if (!value.isContainerNode() || settled.contains(value, CustomValues.class, schema)) {
            return WholeNumbers.asInteger(value);
        }
        if (value instanceof ObjectNode object) {
            normalizeFields(object, schema, null, settled);
        } else if (value instanceof ArrayNode list) {
            JsonNode items = schema.path("items");
            for (int i = 0; i < list.size(); i++) {
                list.set(i, normalized(list.get(i), items, settled));
            }
        }
        settled.add(value, CustomValues.class, schema);
        return value;
    }

    private static void normalizeFields(
            ObjectNode object, JsonNode schema, @Nullable String skipped, SettledParts settled) {
        JsonNode properties = schema.path("properties");
        JsonNode others = schema.path("additionalProperties");
        Iterator<Map.Entry<String, JsonNode>> fields = object.properties().iterator();
        while (fields.hasNext()) {
            Map.Entry<String, JsonNode> field = fields.next();
            JsonNode known = properties.path(field.getKey());
            JsonNode inner = known.isObject() ? known : others;
            if (isDropped(field.getValue(), inner)) {
                fields.remove();
            } else if (!field.getKey().equals(skipped)) {
                field.setValue(normalized(field.getValue(), inner, settled));
            }
        }
    }

    private static boolean isDropped(JsonNode value, JsonNode schema) {
        return value.isNull()
                && schema.isObject()
                && !schema.path("nullable").asBoolean(false)
                && !schema.has("default");
    }
}
