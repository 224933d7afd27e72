package io.leme.gateway.cel.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.FieldType;
import io.leme.machinery.codec.schema.ObjectSchema;

/// The CEL types of whole objects, built-in or custom, with all their metadata.
public final class KindTypes {
    private KindTypes() {}

    public static SchemaTypes.Typed of(ObjectSchema kind) {
        ObjectNode schema = structure(kind);
        ObjectNode properties = schema.withObjectProperty("properties");
        JsonNode metadata = properties.path("metadata");
        // Only the OpenAPI schema of a custom kind has the types of its scalars.
        kind.openApi().ifPresent(custom -> custom.path("properties").forEachEntry(properties::set));
        properties.set("metadata", metadata);
        properties.putObject("apiVersion").put("type", "string");
        properties.putObject("kind").put("type", "string");
        return SchemaTypes.of("@" + kind.name(), RuleSchema.of(schema));
    }

    private static ObjectNode structure(ObjectSchema structure) {
        ObjectNode schema = typed("object");
        ObjectNode properties = schema.putObject("properties");
        structure.fields().forEach((name, field) -> properties.set(name, schema(field.type())));
        return schema;
    }

    private static ObjectNode schema(FieldType type) {
        return switch (type) {
            case FieldType.Structure(ObjectSchema inner) -> structure(inner);
            case FieldType.ListOf(FieldType element) ->
                    typed("array").set("items", schema(element));
            case FieldType.MapOf(FieldType value) ->
                    typed("object").set("additionalProperties", schema(value));
            case FieldType.Anything _ -> dynamic();
            case FieldType.Scalar scalar -> scalar(scalar);
        };
    }

    private static ObjectNode scalar(FieldType.Scalar type) {
        return switch (type) {
            case STRING, DURATION -> typed("string");
            case INT32, INT64 -> typed("integer");
            case NUMBER -> typed("number");
            case BOOLEAN -> typed("boolean");
            case BYTES -> typed("string").put("format", "byte");
            case TIME, MICRO_TIME -> typed("string").put("format", "date-time");
            case QUANTITY, INT_OR_STRING -> dynamic();
        };
    }

    private static ObjectNode typed(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }

    private static ObjectNode dynamic() {
        return JsonNodeFactory.instance.objectNode().put("x-kubernetes-int-or-string", true);
    }
}
