package io.leme.gateway.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Iterator;
import java.util.Map;

/// Drops the nulls of a custom kind that Kubernetes drops: those in a field or map whose schema is
/// neither nullable nor has a default. One with a default is replaced later.
final class CustomNulls {
    private CustomNulls() {}

    /// @param value changed in place
    /// @param schema OpenAPI schema; a missing node for values without one
    static void drop(JsonNode value, JsonNode schema) {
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
                    drop(field.getValue(), inner);
                }
            }
        } else if (value instanceof ArrayNode list) {
            JsonNode items = schema.has("items") ? schema.get("items") : MissingNode.getInstance();
            list.forEach(element -> drop(element, items));
        }
    }

    private static boolean isDropped(JsonNode value, JsonNode schema) {
        return value.isNull()
                && schema.isObject()
                && !schema.path("nullable").asBoolean(false)
                && !schema.has("default");
    }
}
