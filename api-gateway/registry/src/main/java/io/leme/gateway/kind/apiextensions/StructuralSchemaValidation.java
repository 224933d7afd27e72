package io.leme.gateway.kind.apiextensions;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.validation.ValidatedField;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Checks that the schema of a custom resource is structural: every value has one type, declared
/// where the value is, and logical junctors such as `anyOf` declare no types. Pruning, defaults and
/// merges depend on that.
public final class StructuralSchemaValidation {
    private static final List<String> TYPES =
            List.of("array", "boolean", "integer", "number", "object", "string");

    private static final Map<String, String> NOT_SUPPORTED =
            Map.of(
                    "id", "id is not supported",
                    "patternProperties", "patternProperties is not supported",
                    "additionalItems", "additionalItems is not supported",
                    "definitions", "definitions is not supported",
                    "dependencies", "dependencies is not supported",
                    "$ref", "$ref is not supported");
    private static final Map<String, String> NOT_IN_CONDITIONS =
            Map.of(
                    "type", "must be empty to be structural",
                    "title", "must be empty to be structural",
                    "description", "must be empty to be structural",
                    "default", "must be undefined to be structural",
                    "additionalProperties", "must be undefined to be structural",
                    "nullable", "must be false to be structural",
                    "x-kubernetes-preserve-unknown-fields", "must be false to be structural",
                    "x-kubernetes-embedded-resource", "must be false to be structural",
                    "x-kubernetes-int-or-string", "must be false to be structural");
    private static final String PRESERVES = "x-kubernetes-preserve-unknown-fields";
    private static final String EMBEDS = "x-kubernetes-embedded-resource";
    private static final String INT_OR_STRING = "x-kubernetes-int-or-string";

    private StructuralSchemaValidation() {}

    /// Validates the schema of the whole object.
    public static void check(ValidatedField root) {
        ValidatedField type = root.at("type");
        value(root, "must not be empty at the root");
        if (type.isNonEmpty() && !type.text().equals("object")) {
            type.invalid("must be object at the root");
        }
        ValidatedField metadata = root.at("properties").at("metadata");
        Set<String> named = new HashSet<>();
        metadata.at("properties").value().fieldNames().forEachRemaining(named::add);
        named.removeAll(Set.of("name", "generateName"));
        if (!named.isEmpty()) {
            root.at("properties")
                    .key("metadata")
                    .forbidden(
                            "must not specify anything other than name and generateName, but "
                                    + "metadata is implicitly specified");
        }
        identity(root);
        junctors(root).forEach(each -> requireDeclared(each, root));
    }

    /// @param untyped error text for a missing type
    private static void value(ValidatedField schema, String untyped) {
        supported(schema);
        type(schema, untyped);
        MergeTypeValidation.check(schema);
        boolean intOrString = schema.at(INT_OR_STRING).isTrue();
        for (String kind : List.of("allOf", "anyOf", "oneOf")) {
            List<ValidatedField> conditions = schema.at(kind).elements();
            for (int i = 0; i < conditions.size(); i++) {
                boolean ofIntOrString = intOrString && isIntOrStringNotation(schema, kind, i);
                if (!ofIntOrString) {
                    condition(conditions.get(i));
                }
            }
        }
        if (schema.at("not").isPresent()) {
            condition(schema.at("not"));
        }
        for (ValidatedField property : schema.at("properties").entries()) {
            value(property, "must not be empty for specified object fields");
        }
        if (schema.at("additionalProperties").value().isObject()) {
            value(
                    schema.at("additionalProperties"),
                    "must not be empty for specified object fields");
        }
        if (schema.at("items").value().isObject()) {
            value(schema.at("items"), "must not be empty for specified array items");
        }
    }

    private static void supported(ValidatedField schema) {
        NOT_SUPPORTED.forEach((field, why) -> {
            if (schema.at(field).isNonEmpty()) {
                schema.at(field).forbidden(why);
            }
        });
        if (schema.at("uniqueItems").isTrue()) {
            schema.at("uniqueItems")
                    .forbidden(
                            "uniqueItems cannot be set to true since the runtime complexity "
                                    + "becomes quadratic");
        }
        ValidatedField others = schema.at("additionalProperties");
        if (others.isPresent() && !others.isTrue() && schema.at("properties").isNonEmpty()) {
            others.forbidden("additionalProperties and properties are mutual exclusive");
        }
        if (schema.at("items").value().isArray()) {
            schema.at("items").forbidden("items must be a schema object and not an array");
        }
        ValidatedField preserves = schema.at(PRESERVES);
        if (preserves.isPresent() && !preserves.isTrue()) {
            preserves.invalid("must be true or undefined");
        }
    }

    private static void type(ValidatedField schema, String untyped) {
        ValidatedField type = schema.at("type");
        boolean intOrString = schema.at(INT_OR_STRING).isTrue();
        if (schema.at(EMBEDS).isTrue()) {
            embedded(schema);
        } else if (type.text().equals("null")) {
            type.forbidden("type cannot be set to null, use nullable as an alternative");
        } else if (type.isNonEmpty() && !TYPES.contains(type.text())) {
            type.notSupported(TYPES);
        } else if (!type.isNonEmpty() && !intOrString && !schema.at(PRESERVES).isTrue()) {
            type.required(untyped);
        }
        if (type.text().equals("array") && !schema.at("items").isPresent()) {
            schema.at("items").required("must be specified");
        }
    }

    private static void embedded(ValidatedField schema) {
        ValidatedField type = schema.at("type");
        String why = "must be object if x-kubernetes-embedded-resource is true";
        if (!type.isNonEmpty()) {
            type.required(why);
        } else if (!type.text().equals("object")) {
            type.invalid(why);
        }
        if (schema.at("additionalProperties").isPresent()) {
            schema.at("additionalProperties")
                    .forbidden("must not be used if x-kubernetes-embedded-resource is set");
        }
        if (!schema.at(PRESERVES).isTrue() && !schema.at("properties").isNonEmpty()) {
            schema.at("properties")
                    .required(
                            "must not be empty if x-kubernetes-embedded-resource is true without "
                                    + "x-kubernetes-preserve-unknown-fields");
        }
        identity(schema);
    }

    private static void identity(ValidatedField schema) {
        for (String field : List.of("kind", "apiVersion", "metadata")) {
            String wanted = field.equals("metadata") ? "object" : "string";
            ValidatedField property = schema.at("properties").key(field);
            if (property.isPresent() && !property.at("type").text().equals(wanted)) {
                property.at("type").invalid(property.at("type").text(), "must be " + wanted);
            }
        }
    }

    /// Validates a part of `allOf`, `anyOf` or `oneOf`, or a `not`.
    private static void condition(ValidatedField condition) {
        NOT_IN_CONDITIONS.forEach((field, why) -> {
            ValidatedField place = condition.at(field);
            if (place.isPresent() && (!place.value().isBoolean() || place.isTrue())) {
                place.forbidden(why);
            }
        });
        condition.at("properties").entries().forEach(StructuralSchemaValidation::condition);
        if (condition.at("items").isPresent()) {
            condition(condition.at("items"));
        }
        junctors(condition).forEach(StructuralSchemaValidation::condition);
    }

    private static Stream<ValidatedField> junctors(ValidatedField schema) {
        return Stream.concat(
                Stream.of("allOf", "anyOf", "oneOf")
                        .flatMap(each -> schema.at(each).elements().stream()),
                Stream.of(schema.at("not")).filter(ValidatedField::isPresent));
    }

    /// A field that a junctor names has to be declared outside too. Kubernetes checks that at the
    /// root only.
    private static void requireDeclared(ValidatedField condition, ValidatedField outside) {
        if (!outside.isPresent()) {
            outside.required("because it is defined in " + condition.path());
            return;
        }
        ValidatedField named = condition.at("properties");
        named.value()
                .fieldNames()
                .forEachRemaining(name ->
                        requireDeclared(named.key(name), outside.at("properties").key(name)));
        if (condition.at("items").isPresent()) {
            requireDeclared(condition.at("items"), outside.at("items"));
        }
        junctors(condition).forEach(each -> requireDeclared(each, outside));
    }

    /// Whether this is the notation of int-or-string values, the only junctor that may declare
    /// types.
    private static boolean isIntOrStringNotation(ValidatedField schema, String kind, int index) {
        ValidatedField part = schema.at(kind);
        boolean nested = kind.equals("allOf") && index == 0;
        JsonNode any = nested ? part.first().at("anyOf").value() : part.value();
        boolean types =
                any.size() == 2
                        && any.path(0).path("type").asText("").equals("integer")
                        && any.path(1).path("type").asText("").equals("string");
        return types && (nested || kind.equals("anyOf"));
    }
}
