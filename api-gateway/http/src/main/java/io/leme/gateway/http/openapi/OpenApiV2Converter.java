package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;

/// Converts OpenAPI 3 to OpenAPI 2 (Swagger).
///
/// Constraints that version 2 can't express are dropped, together with the type where it would be
/// wrong without them: clients validate objects against this document.
final class OpenApiV2Converter {
    private static final String REFERENCE = "$ref";
    private static final List<String> ONLY_OF_3 = List.of("anyOf", "oneOf", "not", "nullable");
    private static final List<String> SHAPE = List.of("type", "properties", "items", "required");
    private static final List<String> INNER = List.of("items", "additionalProperties");

    private OpenApiV2Converter() {}

    static ObjectNode schema(JsonNode schema) {
        ObjectNode plain = object();
        for (Map.Entry<String, JsonNode> each : schema.properties()) {
            if (INNER.contains(each.getKey()) && each.getValue().isObject()) {
                plain.set(each.getKey(), schema(each.getValue()));
            } else if (each.getKey().equals("properties")) {
                plain.set("properties", schemas(each.getValue()));
            } else if (!ONLY_OF_3.contains(each.getKey())) {
                plain.set(each.getKey(), each.getValue());
            }
        }
        plain.remove("default");
        if (!plain.path("additionalProperties").isObject()) {
            plain.remove("additionalProperties");
        }
        refer(plain);
        widen(plain, schema);
        return plain;
    }

    private static ObjectNode schemas(JsonNode byName) {
        ObjectNode plain = object();
        byName.properties().forEach(each -> plain.set(each.getKey(), schema(each.getValue())));
        return plain;
    }

    private static void refer(ObjectNode plain) {
        JsonNode only = plain.path("allOf");
        if (only.size() == 1 && only.get(0).has(REFERENCE)) {
            plain.set(REFERENCE, only.get(0).get(REFERENCE));
        }
        plain.remove("allOf");
        String target = plain.path(REFERENCE).asText("");
        if (!target.isEmpty()) {
            plain.put(REFERENCE, "#/definitions/" + target.substring(target.lastIndexOf('/') + 1));
        }
    }

    /// Removes constraints that would refuse valid values.
    private static void widen(ObjectNode plain, JsonNode schema) {
        boolean open =
                schema.path("nullable").asBoolean(false)
                        || schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(false)
                        || schema.path("x-kubernetes-int-or-string").asBoolean(false);
        if (open) {
            plain.remove(SHAPE);
        }
        if (open && schema.has(SchemaComponents.KINDS)) {
            plain.retain(SchemaComponents.KINDS, "x-kubernetes-selectable-fields")
                    .put("type", "object");
        }
        // Quantities and `IntOrString`: clients accept numbers where a string is expected.
        if (!open && !schema.has("type") && schema.has("oneOf")) {
            plain.put("type", "string");
        }
        // Clients take a field that is null for a missing one.
        JsonNode required = plain.remove("required");
        if (required != null && !schema.at("/additionalProperties/nullable").asBoolean(false)) {
            for (JsonNode field : required) {
                if (!schema.path("properties")
                        .path(field.asText(""))
                        .path("nullable")
                        .asBoolean(false)) {
                    plain.withArrayProperty("required").add(field);
                }
            }
        }
    }

    /// Converts a path with its operations.
    static ObjectNode path(JsonNode path) {
        ObjectNode plain = object();
        for (Map.Entry<String, JsonNode> each : path.properties()) {
            plain.set(
                    each.getKey(),
                    each.getKey().equals("parameters")
                            ? parameters(each.getValue())
                            : operation(each.getValue()));
        }
        return plain;
    }

    private static ObjectNode operation(JsonNode operation) {
        ObjectNode plain = object();
        operation.forEachEntry(plain::set);
        ArrayNode parameters = parameters(operation.path("parameters"));
        plain.set("parameters", parameters);
        plain.remove("requestBody");
        ArrayNode produces = plain.putArray("produces");
        JsonNode answers = operation.at("/responses/200/content");
        answers.fieldNames().forEachRemaining(produces::add);

        JsonNode request = operation.path("requestBody");
        if (!request.isMissingNode()) {
            request.path("content").fieldNames().forEachRemaining(plain.putArray("consumes")::add);
            ObjectNode body = parameters.insertObject(0).put("in", "body").put("name", "body");
            body.put("required", request.path("required").asBoolean(false));
            body.set("schema", schema(request.findPath("schema")));
        } else if (operation.has("x-kubernetes-action")) {
            plain.putArray("consumes").add("*/*");
        } else if (answers.findPath("schema").has(REFERENCE)) {
            plain.set("consumes", produces);
        }

        ObjectNode responses = plain.putObject("responses");
        for (Map.Entry<String, JsonNode> each : operation.path("responses").properties()) {
            ObjectNode response = responses.putObject(each.getKey());
            response.set("description", each.getValue().path("description"));
            if (each.getValue().has("content")) {
                response.set("schema", schema(each.getValue().findPath("schema")));
            }
        }
        return plain;
    }

    private static ArrayNode parameters(JsonNode parameters) {
        ArrayNode plain = JsonNodeFactory.instance.arrayNode();
        for (JsonNode each : parameters) {
            ObjectNode parameter = plain.addObject();
            each.forEachEntry(parameter::set);
            parameter.remove("schema");
            each.path("schema").forEachEntry(parameter::set);
        }
        return plain;
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }
}
