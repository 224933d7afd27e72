package io.leme.gateway.kind.custom;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.storage.ObjectPage;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.OnUnreadable;
import io.leme.gateway.storage.ReadVersion;
import io.leme.gateway.storage.SelectionPredicate;
import io.leme.machinery.codec.ApiObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Tells whether two generations of a definition serve the stored objects alike, so that a client
/// of the earlier one need not list again.
final class ServedForms {
    /// The keywords of a schema that pruning and defaults depend on, beside those with schemas.
    private static final List<String> SHAPING =
            List.of(
                    "type",
                    "default",
                    "nullable",
                    "x-kubernetes-preserve-unknown-fields",
                    "x-kubernetes-embedded-resource");

    private ServedForms() {}

    /// Compares the schemas. If they differ, as by a new field, it compares the objects themselves,
    /// provided that they fit into one page and need no webhook.
    static boolean areAlike(
            DefinitionGeneration before, DefinitionGeneration after, ObjectStore objects) {
        JsonNode conversion = before.spec().path("conversion");
        if (!conversion.equals(after.spec().path("conversion"))) {
            return false;
        }
        if (shapes(before.spec()).equals(shapes(after.spec()))) {
            return true;
        }
        if (conversion.path("strategy").asText("").equals("Webhook")) {
            return false;
        }
        ObjectPage page =
                objects.listInPages(
                                SelectionPredicate.EVERYTHING.with(OnUnreadable.SKIP),
                                new ReadVersion.MostRecent())
                        .first();
        return page.continueToken().isEmpty()
                && page.items().stream()
                        .allMatch(each -> isAlike(each, before.schemas(), after.schemas()));
    }

    private static boolean isAlike(
            ApiObject stored, Map<String, VersionSchema> before, Map<String, VersionSchema> after) {
        return before.keySet().stream()
                .filter(after::containsKey)
                .allMatch(version ->
                        served(stored, version, before).equals(served(stored, version, after)));
    }

    /// As [CustomResourceCodec#toServed] without a webhook.
    private static ObjectNode served(
            ApiObject stored, String version, Map<String, VersionSchema> schemas) {
        ObjectNode tree = stored.copy();
        Optional.ofNullable(schemas.get(stored.apiVersion())).ifPresent(own -> own.complete(tree));
        Objects.requireNonNull(schemas.get(version)).pruning().complete(tree);
        return tree;
    }

    private static JsonNode shapes(JsonNode spec) {
        ObjectNode shapes = JsonNodeFactory.instance.objectNode();
        shapes.put("", spec.path("preserveUnknownFields").asBoolean());
        spec.path("versions")
                .forEach(each ->
                        shapes.set(
                                each.path("name").asText(),
                                shape(each.at("/schema/openAPIV3Schema"))));
        return shapes;
    }

    private static JsonNode shape(JsonNode schema) {
        if (!schema.isObject()) {
            return BooleanNode.valueOf(schema.asBoolean());
        }
        ObjectNode shape = JsonNodeFactory.instance.objectNode();
        SHAPING.stream().filter(schema::has).forEach(each -> shape.set(each, schema.get(each)));
        Stream.of("items", "additionalProperties")
                .filter(schema::has)
                .forEach(each -> shape.set(each, shape(schema.get(each))));
        ObjectNode fields = shape.putObject("properties");
        schema.path("properties")
                .properties()
                .forEach(each -> fields.set(each.getKey(), shape(each.getValue())));
        return shape;
    }
}
