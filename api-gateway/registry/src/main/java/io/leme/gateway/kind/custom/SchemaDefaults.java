package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.syntax.TreeMeter;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.status.ErrorLimits;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.meta.status.FieldErrors;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Applies the `default`s of an OpenAPI schema to missing fields, and looks only into the parts of
/// a value that can get one.
///
/// Threads: any.
public final class SchemaDefaults {
    private final JsonNode schema;

    /// The properties that have a default, or one below them.
    private final Map<String, SchemaDefaults> properties = new LinkedHashMap<>();

    /// Of the values of a map and the items of a list; null if there is no default in them.
    private final @Nullable SchemaDefaults values;

    private final @Nullable SchemaDefaults items;

    private final SettledParts settled;

    /// @param schema must not be changed any more
    /// @param settled remembers the parts that have all their defaults
    SchemaDefaults(JsonNode schema, SettledParts settled) {
        this.schema = schema;
        this.settled = settled;
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            SchemaDefaults inner = ofInner(property.getValue(), settled);
            if (inner != null) {
                properties.put(property.getKey(), inner);
            }
        }
        this.values = ofInner(schema.path("additionalProperties"), settled);
        this.items = ofInner(schema.path("items"), settled);
    }

    private static @Nullable SchemaDefaults ofInner(JsonNode schema, SettledParts settled) {
        if (!schema.isObject()) {
            return null;
        }
        var inner = new SchemaDefaults(schema, settled);
        return schema.has("default") || !inner.isEmpty() ? inner : null;
    }

    /// Whether nothing inside a value has a default.
    boolean isEmpty() {
        return properties.isEmpty() && values == null && items == null;
    }

    /// Validates the defaults of a schema, which must be valid values of it.
    ///
    /// @param path of the schema
    public static List<FieldError> problems(String path, JsonNode schema) {
        return FieldErrors.collect(errors -> check(path, schema, false, errors));
    }

    /// @param inMetadata of an embedded resource, which has fields that its schema need not name
    private static void check(
            String path, JsonNode schema, boolean inMetadata, List<FieldError> errors) {
        JsonNode byDefault = schema.path("default");
        if (!byDefault.isMissingNode()) {
            for (FieldError wrong : SchemaValidation.check(byDefault, null, schema)) {
                String below = wrong.field().isEmpty() ? "" : "." + wrong.field();
                errors.add(new FieldError(wrong.type(), path + ".default" + below, wrong.detail()));
            }
            if (!inMetadata && FieldPruning.hasUnknownFields(byDefault, schema)) {
                errors.add(
                        FieldError.invalid(
                                path + ".default", byDefault, "must not have unknown fields"));
            }
        }
        for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
            String place = path + ".properties[" + property.getKey() + "]";
            boolean metadata =
                    property.getKey().equals("metadata")
                            && schema.path("x-kubernetes-embedded-resource").asBoolean(false);
            check(ErrorLimits.path(place), property.getValue(), inMetadata || metadata, errors);
        }
        for (String inner : List.of("additionalProperties", "items")) {
            if (schema.path(inner).isObject()) {
                check(path + "." + inner, schema.path(inner), inMetadata, errors);
            }
        }
    }

    /// @param value modified in place
    /// @return whether any default was applied
    boolean apply(JsonNode value) {
        return apply(value, JsonNode::deepCopy);
    }

    /// Charges the request for the defaults, because a list repeats them for each of its elements.
    void applyCharged(JsonNode value) {
        apply(value, new TreeMeter()::copy);
    }

    private boolean apply(JsonNode value, UnaryOperator<JsonNode> copy) {
        if (isEmpty() || settled.contains(value, SchemaDefaults.class, schema)) {
            return false;
        }
        boolean filled =
                value instanceof ObjectNode object
                        ? applyToFields(object, copy)
                        : items != null
                                && value instanceof ArrayNode list
                                && items.applyToItems(list, copy);
        if (!filled) {
            settled.add(value, SchemaDefaults.class, schema);
        }
        return filled;
    }

    private boolean applyToFields(ObjectNode object, UnaryOperator<JsonNode> copy) {
        boolean filled = false;
        for (Map.Entry<String, SchemaDefaults> property : properties.entrySet()) {
            String name = property.getKey();
            SchemaDefaults inner = property.getValue();
            if (inner.replaces(object.path(name))) {
                object.set(name, copy.apply(inner.schema.path("default")));
                filled = true;
            }
            filled |= inner.apply(object.path(name), copy);
        }
        if (values != null) {
            filled |= values.replaceNulls(object, copy);
            filled |= values.applyToEach(object, copy);
        }
        return filled;
    }

    /// Whether the default takes the place of a value. A null counts as missing where the schema
    /// allows none.
    private boolean replaces(JsonNode value) {
        boolean missing =
                value.isMissingNode()
                        || (value.isNull() && !schema.path("nullable").asBoolean(false));
        return missing && schema.has("default");
    }

    /// The default of a map's values replaces nulls only.
    private boolean replaceNulls(ObjectNode map, UnaryOperator<JsonNode> copy) {
        boolean replaced = false;
        for (Map.Entry<String, JsonNode> each : map.properties()) {
            if (replaces(each.getValue())) {
                each.setValue(copy.apply(schema.path("default")));
                replaced = true;
            }
        }
        return replaced;
    }

    private boolean applyToItems(ArrayNode list, UnaryOperator<JsonNode> copy) {
        boolean replaced = false;
        for (int i = 0; i < list.size(); i++) {
            if (replaces(list.get(i))) {
                list.set(i, copy.apply(schema.path("default")));
                replaced = true;
            }
        }
        return applyToEach(list, copy) || replaced;
    }

    private boolean applyToEach(JsonNode container, UnaryOperator<JsonNode> copy) {
        boolean filled = false;
        for (JsonNode each : container) {
            filled |= apply(each, copy);
        }
        return filled;
    }
}
