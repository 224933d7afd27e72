package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.leme.machinery.codec.schema.JsonFieldTags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Writes the OpenAPI schemas of protobuf messages in their JSON form.
///
/// @param referrer returns a reference to a message, and ensures that the document has its schema
record MessageComponent(
        JsonFieldTags tags,
        SchemaDescriptions descriptions,
        Function<Descriptor, ObjectNode> referrer) {
    /// Messages that only wrap a list of strings, and are that list in JSON.
    private static final Set<String> STRING_LISTS =
            Set.of("AttestationValue", "ExtraValue", "Verbs");

    ObjectNode of(Descriptor message) {
        ObjectNode schema = descriptions.of(message);
        return switch (message.getName()) {
            case "Time", "MicroTime" -> schema.put("type", "string").put("format", "date-time");
            case "Duration" -> schema.put("type", "string");
            case "Quantity" -> oneOf(schema, "string", "number");
            case "IntOrString" -> oneOf(schema.put("format", "int-or-string"), "integer", "string");
            case "RawExtension", "FieldsV1" -> schema.put("type", "object");
            case "JSON",
                    "JSONSchemaPropsOrArray",
                    "JSONSchemaPropsOrBool",
                    "JSONSchemaPropsOrStringArray" ->
                    schema;
            default -> structure(schema, message);
        };
    }

    private static ObjectNode oneOf(ObjectNode schema, String first, String second) {
        schema.putArray("oneOf").add(typed(first)).add(typed(second));
        return schema;
    }

    private ObjectNode structure(ObjectNode schema, Descriptor message) {
        schema.put("type", "object");
        addFields(schema, message);
        if (tags.of(message.getFullName() + ".*").has("atomic")) {
            schema.put("x-kubernetes-map-type", "atomic");
        }
        return schema;
    }

    private void addFields(ObjectNode schema, Descriptor message) {
        for (FieldDescriptor field : message.getFields()) {
            JsonFieldTags.Field facts = tags.of(field.getFullName());
            if (facts.has("inline")) {
                addFields(schema, field.getMessageType());
                continue;
            }
            String name = facts.valueOf("json").orElse(field.getName());
            schema.withObjectProperty("properties").set(name, property(field, facts));
            if (facts.has("required")) {
                schema.withArrayProperty("required").add(name);
            }
        }
    }

    private ObjectNode property(FieldDescriptor field, JsonFieldTags.Field facts) {
        ObjectNode property = descriptions.of(field);
        ObjectNode value =
                value(field.isMapField() ? field.getMessageType().findFieldByName("value") : field);
        facts.valueOf("enum").ifPresent(values -> putList(value, "enum", values.replace('~', ' ')));
        if (field.isMapField()) {
            property.put("type", "object").set("additionalProperties", value);
        } else if (field.isRepeated()) {
            property.put("type", "array").set("items", value);
            addListType(property, field, facts);
        } else if (value.has("$ref")) {
            // OpenAPI 3.0 ignores the siblings of a reference.
            property.putArray("allOf").add(value);
        } else {
            property.setAll(value);
        }
        if (!property.has("items") && (facts.has("atomic") || facts.has("granular"))) {
            // Bytes are a list in Go.
            boolean bytes = field.getType() == FieldDescriptor.Type.BYTES;
            property.put(
                    bytes ? "x-kubernetes-list-type" : "x-kubernetes-map-type",
                    facts.has("atomic") ? "atomic" : "granular");
        }
        facts.valueOf("absent")
                .or(() -> zero(field, facts))
                .filter(json -> !json.equals("null"))
                .ifPresent(json -> property.putRawValue("default", new RawValue(json)));
        addPatchStrategy(property, facts);
        return property;
    }

    /// The JSON of an absent field that Go can't tell from an empty one.
    private static Optional<String> zero(FieldDescriptor field, JsonFieldTags.Field facts) {
        if (field.getName().equals("metadata")) {
            return Optional.of("{}");
        }
        if (!facts.has("always") || field.isRepeated()) {
            return Optional.empty();
        }
        return switch (field.getJavaType()) {
            case INT, LONG, FLOAT, DOUBLE -> Optional.of("0");
            case BOOLEAN -> Optional.of("false");
            case STRING, ENUM -> Optional.of("\"\"");
            case BYTE_STRING, MESSAGE -> Optional.empty();
        };
    }

    private static void addListType(
            ObjectNode property, FieldDescriptor field, JsonFieldTags.Field facts) {
        if (facts.has("unmarked") || field.getFullName().endsWith("List.items")) {
            return;
        }
        Optional<String> keys = facts.valueOf("keys");
        keys.ifPresent(names -> putList(property, "x-kubernetes-list-map-keys", names));
        String withoutKeys = facts.has("set") ? "set" : "atomic";
        property.put("x-kubernetes-list-type", keys.isPresent() ? "map" : withoutKeys);
    }

    private static void addPatchStrategy(ObjectNode property, JsonFieldTags.Field facts) {
        List<String> strategies = new ArrayList<>();
        for (String each : List.of("merge", "retainKeys", "replace")) {
            if (facts.has(each) || facts.valueOf(each).isPresent()) {
                strategies.add(each);
            }
        }
        if (!strategies.isEmpty()) {
            property.put("x-kubernetes-patch-strategy", String.join(",", strategies));
        }
        facts.valueOf("merge").ifPresent(key -> property.put("x-kubernetes-patch-merge-key", key));
    }

    private ObjectNode value(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> typed("integer").put("format", "int32");
            case LONG -> typed("integer").put("format", "int64");
            case FLOAT, DOUBLE -> typed("number").put("format", "double");
            case BOOLEAN -> typed("boolean");
            case STRING, ENUM -> typed("string");
            case BYTE_STRING -> typed("string").put("format", "byte");
            case MESSAGE ->
                    STRING_LISTS.contains(field.getMessageType().getName())
                            ? typed("array").set("items", typed("string"))
                            : referrer.apply(field.getMessageType());
        };
    }

    private static void putList(ObjectNode schema, String name, String withCommas) {
        List.of(withCommas.split(",", -1)).forEach(schema.putArray(name)::add);
    }

    static ObjectNode typed(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }
}
