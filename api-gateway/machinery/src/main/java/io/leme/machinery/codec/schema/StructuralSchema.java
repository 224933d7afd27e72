package io.leme.machinery.codec.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.TextList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The schema of a custom kind, created from the OpenAPI schema of its definition.
///
/// It defines the fields and their ownership. Values are validated later against the OpenAPI schema
/// itself, because errors of custom kinds have the wording of OpenAPI validation.
public final class StructuralSchema implements ObjectSchema {
    private static final JsonNode NO_SCHEMA = MissingNode.getInstance();
    private static final String PRESERVED = "x-kubernetes-preserve-unknown-fields";

    private final String name;
    private final JsonNode openApi;
    private final Map<String, FieldSchema> fields;

    private StructuralSchema(String name, JsonNode openApi, Map<String, FieldSchema> fields) {
        this.name = name;
        this.openApi = openApi;
        this.fields = Collections.unmodifiableMap(fields);
    }

    /// @param name of the kind with group and version, as in the OpenAPI documents
    /// @param openApi must not be changed any more
    /// @param metadata schema of `metadata`, which all kinds share
    public static StructuralSchema of(String name, JsonNode openApi, ObjectSchema metadata) {
        Map<String, FieldSchema> fields = properties(name, openApi, metadata);
        fields.put("metadata", field("metadata", new FieldType.Structure(metadata), NO_SCHEMA));
        return new StructuralSchema(name, openApi, fields);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Map<String, FieldSchema> fields() {
        return fields;
    }

    @Override
    public boolean isAtomic() {
        return openApi.path("x-kubernetes-map-type").asText("").equals("atomic");
    }

    @Override
    public boolean isOpen() {
        return openApi.path(PRESERVED).asBoolean(false);
    }

    @Override
    public Optional<ObjectNode> openApi() {
        return openApi instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
    }

    private static Map<String, FieldSchema> properties(
            String name, JsonNode openApi, ObjectSchema metadata) {
        Map<String, FieldSchema> fields = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> each : openApi.path("properties").properties()) {
            String field = each.getKey();
            JsonNode node = each.getValue();
            fields.put(field, field(field, type(name + "." + field, node, metadata), node));
        }
        return fields;
    }

    private static FieldType type(String name, JsonNode node, ObjectSchema metadata) {
        if (node.path("x-kubernetes-embedded-resource").asBoolean(false)) {
            return new FieldType.Structure(embedded(name, node, metadata));
        }
        JsonNode values = node.path("additionalProperties");
        if (values.isObject()) {
            return new FieldType.MapOf(type(name, values, metadata));
        }
        return switch (node.path("type").asText("")) {
            case "object" -> {
                boolean open =
                        values.asBoolean(false)
                                || (node.path(PRESERVED).asBoolean(false)
                                        && node.path("properties").isEmpty());
                yield open
                        ? new FieldType.Anything()
                        : new FieldType.Structure(
                                new StructuralSchema(name, node, properties(name, node, metadata)));
            }
            case "array" -> new FieldType.ListOf(type(name, items(node), metadata));
            default -> new FieldType.Anything();
        };
    }

    /// An embedded resource has a type and metadata, whether or not its schema says so.
    private static StructuralSchema embedded(String name, JsonNode node, ObjectSchema metadata) {
        Map<String, FieldSchema> fields = properties(name, node, metadata);
        for (String field : List.of("apiVersion", "kind")) {
            fields.putIfAbsent(field, field(field, new FieldType.Anything(), NO_SCHEMA));
        }
        fields.put("metadata", field("metadata", new FieldType.Structure(metadata), NO_SCHEMA));
        return new StructuralSchema(name, node, fields);
    }

    private static FieldSchema field(String name, FieldType type, JsonNode node) {
        String absent = node.path("default").asText("");
        return new FieldSchema(
                name, type, FieldSchema.MergeRule.REPLACE, ownership(node, type), absent, true);
    }

    /// The schema of the elements of a list. A list that preserves unknown fields does so for its
    /// elements.
    private static JsonNode items(JsonNode list) {
        return list.path(PRESERVED).asBoolean(false)
                        && list.path("items") instanceof ObjectNode items
                ? items.deepCopy().put(PRESERVED, true)
                : list.path("items");
    }

    private static OwnershipGranularity ownership(JsonNode node, FieldType type) {
        return switch (node.path("x-kubernetes-list-type").asText("")) {
            case "map" ->
                    new OwnershipGranularity.ByKey(
                            TextList.of(node.path("x-kubernetes-list-map-keys")));
            case "set" -> new OwnershipGranularity.ByValue();
            default -> {
                boolean atomic = node.path("x-kubernetes-map-type").asText("").equals("atomic");
                boolean deep =
                        type instanceof FieldType.Structure || type instanceof FieldType.MapOf;
                yield deep && !atomic
                        ? new OwnershipGranularity.ByField()
                        : new OwnershipGranularity.Whole();
            }
        };
    }
}
