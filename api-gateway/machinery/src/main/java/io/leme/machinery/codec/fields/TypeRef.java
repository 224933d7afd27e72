package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.machinery.codec.schema.FieldSchema;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.OwnershipGranularity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The type of a value and its ownership granularity in server-side apply, which together split the
/// value into path elements.
///
/// @param type of the value
/// @param ownership granularity
record TypeRef(FieldType type, OwnershipGranularity ownership) {
    private static final TypeRef LEAF =
            new TypeRef(new FieldType.Anything(), new OwnershipGranularity.Whole());

    /// A value of a custom kind without a schema: objects are split by field, and all else is
    /// atomic.
    private static final TypeRef DEDUCED =
            new TypeRef(new FieldType.Anything(), new OwnershipGranularity.ByField());

    static TypeRef of(ObjectSchema schema) {
        return new TypeRef(new FieldType.Structure(schema), new OwnershipGranularity.ByField());
    }

    /// Whether parts of the value have owners of their own: both the schema and the actual value
    /// have to allow it.
    boolean isGranular(JsonNode value) {
        if (ownership instanceof OwnershipGranularity.ByField) {
            return value instanceof ObjectNode;
        }
        return !(ownership instanceof OwnershipGranularity.Whole) && value instanceof ArrayNode;
    }

    /// The children of a value by path element, in their order. Of list elements with the same key,
    /// which only non-apply writes can produce, the last one is returned.
    Map<String, JsonNode> children(JsonNode value) {
        Map<String, JsonNode> children = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> each : entries(value)) {
            children.put(each.getKey(), each.getValue());
        }
        return children;
    }

    /// The children of a value with their path elements, in their order; none unless it is
    /// granular. A path element occurs more than once if list elements have the same key.
    List<Map.Entry<String, JsonNode>> entries(JsonNode value) {
        if (!isGranular(value)) {
            return List.of();
        }
        List<Map.Entry<String, JsonNode>> children = new ArrayList<>(value.size());
        if (value instanceof ObjectNode object) {
            for (Map.Entry<String, JsonNode> each : object.properties()) {
                children.add(Map.entry(PathElement.field(each.getKey()), each.getValue()));
            }
        } else {
            for (JsonNode each : value) {
                children.add(Map.entry(elementOf(each), each));
            }
        }
        return children;
    }

    /// The path element of an item of this list.
    String elementOf(JsonNode item) {
        if (!(ownership instanceof OwnershipGranularity.ByKey(List<String> keys))) {
            return PathElement.appendJson(new StringBuilder("v:"), item).toString();
        }
        var element = new StringBuilder(64).append("k:{");
        String separator = "";
        for (String name : keys) {
            JsonNode value = item.has(name) ? item.get(name) : absentKey(name);
            if (value != null) {
                PathElement.appendJson(element.append(separator), TextNode.valueOf(name));
                PathElement.appendJson(element.append(':'), value);
                separator = ",";
            }
        }
        return element.append('}').toString();
    }

    /// The type of a child.
    TypeRef child(String pathElement) {
        return type instanceof FieldType.Structure(ObjectSchema schema)
                ? field(schema, pathElement.substring(2))
                : item();
    }

    /// The type of a field of this structure, or of a value of this map.
    TypeRef field(String name) {
        return type instanceof FieldType.Structure(ObjectSchema schema)
                ? field(schema, name)
                : item();
    }

    /// The type of the items of this list or map.
    TypeRef item() {
        if (type instanceof FieldType.ListOf(FieldType element)) {
            return element(element);
        }
        return type instanceof FieldType.MapOf(FieldType element) ? element(element) : this;
    }

    private static TypeRef field(ObjectSchema owner, String name) {
        FieldSchema field = owner.field(name);
        if (field != null && !(field.type() instanceof FieldType.Anything)) {
            return new TypeRef(field.type(), field.ownership());
        }
        return owner.openApi()
                .map(custom -> custom.path("properties").path(name).path("x-kubernetes-map-type"))
                .map(mapType -> mapType.asText("").equals("atomic") ? LEAF : DEDUCED)
                .orElse(LEAF);
    }

    /// Whether this is a list, map or structure that has one owner. As in Kubernetes, a value
    /// without a schema does not count.
    boolean isAtomicContainer() {
        return ownership instanceof OwnershipGranularity.Whole
                && !(type instanceof FieldType.Anything || type instanceof FieldType.Scalar);
    }

    boolean isDeduced() {
        return type instanceof FieldType.Anything
                && ownership instanceof OwnershipGranularity.ByField;
    }

    /// Whether a child is a field of the schema. Other children are elements, which an applier owns
    /// besides their parts.
    boolean declares(String pathElement) {
        return type instanceof FieldType.Structure(ObjectSchema schema)
                && schema.field(pathElement.substring(2)) != null;
    }

    private TypeRef element(FieldType element) {
        boolean granular =
                switch (element) {
                    case FieldType.Structure(ObjectSchema schema) -> !schema.isAtomic();
                    case FieldType.MapOf _, FieldType.Anything _ ->
                            !(ownership instanceof OwnershipGranularity.ByValue);
                    case FieldType.Scalar _, FieldType.ListOf _ -> false;
                };
        return new TypeRef(
                element,
                granular ? new OwnershipGranularity.ByField() : new OwnershipGranularity.Whole());
    }

    /// The value in the key of an item that lacks the field; null for none.
    private @Nullable JsonNode absentKey(String name) {
        if (!(type instanceof FieldType.ListOf(FieldType.Structure(ObjectSchema schema)))) {
            return null;
        }
        if (schema.openApi().isPresent()) {
            return schema.openApi().get().path("properties").path(name).get("default");
        }
        FieldSchema field = schema.field(name);
        return field == null || field.absentText().isEmpty()
                ? null
                : TextNode.valueOf(field.absentText());
    }
}
