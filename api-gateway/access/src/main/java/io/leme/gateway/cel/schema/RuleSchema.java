package io.leme.gateway.cel.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.TextList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// An OpenAPI schema as CEL expressions see it.
///
/// @param node the OpenAPI schema; must not be modified
/// @param shape type of the values
/// @param properties of structures, by their JSON names; otherwise empty
/// @param items schema of list elements or map values; otherwise empty
/// @param leastBytes minimum size of a value in JSON
public record RuleSchema(
        JsonNode node,
        Shape shape,
        Map<String, RuleSchema> properties,
        List<RuleSchema> items,
        long leastBytes) {
    /// The schema of values that expressions can't access.
    public static final RuleSchema HIDDEN =
            new RuleSchema(MissingNode.getInstance(), Shape.HIDDEN, Map.of(), List.of(), 0);

    private static final String ADDITIONAL = "additionalProperties";
    private static final String PROPERTIES = "properties";
    private static final String METADATA = "metadata";

    /// The types of values in expressions.
    public enum Shape {
        /// An object with known fields.
        STRUCTURE,
        /// An object with arbitrary keys.
        MAP,
        LIST,
        TEXT,
        BYTES,
        TIMESTAMP,
        DURATION,
        INTEGER,
        NUMBER,
        BOOLEAN,
        /// An integer or a string.
        INT_OR_STRING,
        /// Not accessible to expressions.
        HIDDEN
    }

    /// The schema of a complete object, with `apiVersion`, `kind` and `metadata`, which the OpenAPI
    /// schema may omit.
    public static RuleSchema ofObject(JsonNode node) {
        return of(node, true);
    }

    /// The schema of a part of an object.
    public static RuleSchema of(JsonNode node) {
        return of(node, false);
    }

    private static RuleSchema of(JsonNode node, boolean whole) {
        Shape shape = shape(node);
        Map<String, RuleSchema> properties = new LinkedHashMap<>();
        if (shape == Shape.STRUCTURE) {
            JsonNode shown = node.path(PROPERTIES);
            if (whole || node.path("x-kubernetes-embedded-resource").asBoolean(false)) {
                shown = withEnvelope(shown);
            }
            shown.properties().forEach(each -> properties.put(each.getKey(), of(each.getValue())));
        }
        return new RuleSchema(
                node,
                shape,
                properties,
                items(node, shape),
                SchemaSizes.leastBytes(node, shape, properties));
    }

    private static List<RuleSchema> items(JsonNode node, Shape shape) {
        return switch (shape) {
            case LIST -> List.of(of(node.path("items")));
            case MAP -> List.of(of(node.path(ADDITIONAL)));
            case STRUCTURE, TEXT, BYTES, TIMESTAMP, DURATION -> List.of();
            case INTEGER, NUMBER, BOOLEAN, INT_OR_STRING, HIDDEN -> List.of();
        };
    }

    private static ObjectNode withEnvelope(JsonNode properties) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        ObjectNode all = nodes.objectNode();
        properties.properties().forEach(each -> all.set(each.getKey(), each.getValue()));
        ObjectNode metadata = nodes.objectNode().put("type", "object");
        ObjectNode named = metadata.putObject(PROPERTIES);
        for (String field : List.of("name", "generateName")) {
            named.putObject(field).put("type", "string");
        }
        properties.path(METADATA).path(PROPERTIES).forEachEntry(named::set);
        all.set(METADATA, metadata);
        all.putObject("apiVersion").put("type", "string");
        all.putObject("kind").put("type", "string");
        return all;
    }

    private static Shape shape(JsonNode node) {
        if (node.path("x-kubernetes-int-or-string").asBoolean(false)) {
            return Shape.INT_OR_STRING;
        }
        return switch (node.path("type").asText("")) {
            case "object" -> node.path(ADDITIONAL).isObject() ? Shape.MAP : Shape.STRUCTURE;
            case "array" -> Shape.LIST;
            case "string" -> textShape(node.path("format").asText(""));
            case "integer" -> Shape.INTEGER;
            case "number" -> Shape.NUMBER;
            case "boolean" -> Shape.BOOLEAN;
            default -> Shape.HIDDEN;
        };
    }

    private static Shape textShape(String format) {
        return switch (format) {
            case "byte" -> Shape.BYTES;
            case "date", "date-time", "datetime" -> Shape.TIMESTAMP;
            case "duration" -> Shape.DURATION;
            default -> Shape.TEXT;
        };
    }

    /// The schema of list elements or map values.
    public RuleSchema item() {
        return items.isEmpty() ? HIDDEN : items.getFirst();
    }

    /// The schema of a field or a map value.
    public RuleSchema child(String name) {
        return shape == Shape.MAP ? item() : properties.getOrDefault(name, HIDDEN);
    }

    /// Whether expressions can access the values. Lists and maps of inaccessible values are
    /// inaccessible too.
    public boolean isVisible() {
        return switch (shape) {
            case HIDDEN -> false;
            case LIST, MAP -> item().isVisible();
            case STRUCTURE, TEXT, BYTES, TIMESTAMP, DURATION -> true;
            case INTEGER, NUMBER, BOOLEAN, INT_OR_STRING -> true;
        };
    }

    /// The map keys of a list of type `map`; otherwise empty.
    public List<String> mapKeys() {
        if (!node.path("x-kubernetes-list-type").asText("").equals("map")) {
            return List.of();
        }
        return TextList.of(node.path("x-kubernetes-list-map-keys"));
    }

    /// The OpenAPI type, for error messages.
    public String typeName() {
        return node.path("type").asText("");
    }

    /// The rules of this schema, without those of nested schemas.
    public List<JsonNode> rules() {
        return node.path("x-kubernetes-validations").valueStream().toList();
    }

    /// Whether this schema or a nested one has rules.
    public boolean hasRules() {
        return !rules().isEmpty()
                || properties.values().stream().anyMatch(RuleSchema::hasRules)
                || items.stream().anyMatch(RuleSchema::hasRules);
    }
}
