package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.ZeroValues;
import io.leme.machinery.meta.status.ErrorLimits;
import io.leme.machinery.meta.status.GoText;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Converts the objects of one write to the versions of its managers. As in structured-merge-diff,
/// the fields of a custom object can be named only in a version whose schema it fits.
final class TypedVersions {
    private static final Set<String> ENVELOPE = Set.of("apiVersion", "kind", "metadata");

    private final ManagedFields kind;
    private final ObjectNode live;
    private final Map<String, ObjectNode> converted = new HashMap<>();

    /// An object does not fit the schema of a version.
    static final class UntypedException extends RuntimeException {
        UntypedException(String message) {
            super(message, null, false, false);
        }
    }

    /// @param live the state before the write, in the version of the writer
    TypedVersions(ManagedFields kind, ObjectNode live) {
        this.kind = kind;
        this.live = live;
    }

    /// See [KindVersions#schemasVary].
    boolean vary() {
        return kind.versions().schemasVary();
    }

    ObjectSchema schema(String apiVersion) {
        return apiVersion.equals(kind.apiVersion())
                ? kind.schema()
                : kind.versions().schema(apiVersion).orElseThrow();
    }

    /// The state before the write, which is converted once for each version.
    ObjectNode live(String apiVersion) {
        return converted.computeIfAbsent(
                apiVersion,
                to ->
                        live.path("metadata").isEmpty()
                                ? ZeroValues.emptyObject(schema(to))
                                : convert(live, kind.apiVersion(), to, ""));
    }

    /// @param step begins the message of an [UntypedException]
    ObjectNode convert(ObjectNode object, String from, String to, String step) {
        ObjectNode result = kind.versions().convert(object, from, to);
        if (!from.equals(to) && vary()) {
            problem(result, to)
                    .or(() ->
                            new TreeMerge(kind.settled())
                                    .duplicates(result, TypeRef.of(schema(to))).stream()
                                            .findFirst())
                    .ifPresent(problem -> {
                        throw new UntypedException(step + problem);
                    });
        }
        return result;
    }

    /// The first unknown field of a custom object, or the first value of another type.
    Optional<String> problem(ObjectNode object, String apiVersion) {
        return schema(apiVersion)
                .openApi()
                .flatMap(openApi -> fieldProblem(object, openApi, preserves(openApi), true));
    }

    /// @param open whether an enclosing schema preserves unknown fields
    private Optional<String> valueProblem(JsonNode value, JsonNode schema, boolean open) {
        String type = schema.path("type").asText("");
        if (!value.isNull() && !hasType(value, type)) {
            return Optional.of(": expected " + type + ", got " + GoText.type(value));
        }
        if (!value.isContainerNode()
                || !schema.isObject()
                || kind.settled().contains(value, TypedVersions.class, schema)) {
            return Optional.empty();
        }
        boolean inner = open || preserves(schema);
        Optional<String> problem =
                value.isObject()
                        ? fieldProblem(
                                value,
                                schema,
                                inner,
                                schema.path("x-kubernetes-embedded-resource").asBoolean(false))
                        : itemProblem(value, schema, inner);
        if (problem.isEmpty()) {
            kind.settled().add(value, TypedVersions.class, schema);
        }
        return problem;
    }

    private Optional<String> itemProblem(JsonNode list, JsonNode schema, boolean open) {
        boolean atomic = schema.path("x-kubernetes-list-type").asText("atomic").equals("atomic");
        for (int i = 0; i < list.size(); i++) {
            Optional<String> problem =
                    !atomic && lacksKey(list.get(i), schema)
                            ? Optional.of(": an element of an associative list has no key")
                            : valueProblem(list.get(i), schema.path("items"), open);
            if (problem.isPresent()) {
                return Optional.of("[" + i + "]" + problem.get());
            }
        }
        return Optional.empty();
    }

    private static boolean lacksKey(JsonNode item, JsonNode list) {
        JsonNode keys = list.path("x-kubernetes-list-map-keys");
        for (JsonNode key : keys) {
            if (item.has(key.asText())
                    || (!item.isEmpty()
                            && list.at("/items/properties").path(key.asText()).has("default"))) {
                return false;
            }
        }
        return item.isNull() || !keys.isEmpty();
    }

    private Optional<String> fieldProblem(
            JsonNode object, JsonNode schema, boolean open, boolean resource) {
        JsonNode properties = schema.path("properties");
        for (Map.Entry<String, JsonNode> each : object.properties()) {
            String name = each.getKey();
            if (resource && ENVELOPE.contains(name)) {
                continue;
            }
            JsonNode inner =
                    properties.has(name)
                            ? properties.get(name)
                            : schema.path("additionalProperties");
            Optional<String> problem =
                    inner.isMissingNode() && !open && !properties.isEmpty()
                            ? Optional.of(": field not declared in schema")
                            : valueProblem(each.getValue(), inner, open);
            if (problem.isPresent()) {
                return Optional.of("." + ErrorLimits.path(name) + problem.get());
            }
        }
        return Optional.empty();
    }

    private static boolean preserves(JsonNode schema) {
        return schema.path("x-kubernetes-preserve-unknown-fields").asBoolean(false);
    }

    private static boolean hasType(JsonNode value, String type) {
        return switch (type) {
            case "object" -> value.isObject();
            case "array" -> value.isArray();
            case "string" -> value.isTextual();
            case "integer", "number" -> value.isNumber();
            case "boolean" -> value.isBoolean();
            default -> true;
        };
    }
}
