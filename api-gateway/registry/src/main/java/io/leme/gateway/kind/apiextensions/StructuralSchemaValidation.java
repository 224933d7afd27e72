package io.leme.gateway.kind.apiextensions;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.kind.validation.RuleTable;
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
    private static final List<String> SCALARS = List.of("boolean", "integer", "number", "string");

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
        RuleTable.check("schema-of-resource", root);
        junctors(root).forEach(each -> requireDeclared(each, root));
    }

    /// @param untyped error text for a missing type
    private static void value(ValidatedField schema, String untyped) {
        RuleTable.check("schema-keywords", schema);
        if (schema.at("items").value().isArray()) {
            schema.at("items").forbidden("items must be a schema object and not an array");
        }
        RuleTable.check("schema-type", schema);
        boolean intOrString = schema.at(INT_OR_STRING).isTrue();
        if (!schema.at("type").isNonEmpty()
                && !intOrString
                && !schema.at(PRESERVES).isTrue()
                && !schema.at(EMBEDS).isTrue()) {
            schema.at("type").required(untyped);
        }
        mergeType(schema);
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

    /// Validates `x-kubernetes-list-type` with its keys, and `x-kubernetes-map-type`.
    private static void mergeType(ValidatedField schema) {
        RuleTable.check("schema-merge-type", schema);
        String listType = schema.at("x-kubernetes-list-type").text();
        ValidatedField items = schema.at("items");
        if (listType.equals("map") && items.at("type").text().equals("object")) {
            Set<String> required = new HashSet<>(items.at("required").texts());
            for (ValidatedField key : schema.at("x-kubernetes-list-map-keys").elements()) {
                key(items, key, required.contains(key.text()));
            }
        }
        if ((listType.equals("set") || listType.equals("map")) && items.at("nullable").isTrue()) {
            items.at("nullable")
                    .forbidden("cannot be nullable when x-kubernetes-list-type is " + listType);
        }
    }

    private static void key(ValidatedField items, ValidatedField key, boolean required) {
        ValidatedField property = items.at("properties").key(key.text());
        if (!property.isPresent()) {
            key.invalid("entries must all be names of item properties");
        } else if (!SCALARS.contains(property.at("type").text())) {
            property.at("type")
                    .invalid(
                            property.at("type").text(),
                            "must be a scalar type if parent array's x-kubernetes-list-type is "
                                    + "map");
        }

        if (property.isPresent() && !required && !property.at("default").isPresent()) {
            property.at("default")
                    .required(
                            "this property is in x-kubernetes-list-map-keys, so it must have a "
                                    + "default or be a required property");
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
