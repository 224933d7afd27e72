package io.leme.gateway.http.openapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.SelectableField;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.List;

/// Adds the schemas of a custom kind to a document: what the author has written, with the fields
/// that every object has.
///
/// @param schema of the kind
record CustomComponents(
        SchemaComponents components, ResourceDefinition definition, ObjectSchema schema) {
    private static final String OBJECT = "PartialObjectMetadata";

    /// @return a reference to the schema of the kind
    ObjectNode addKind() {
        ObjectNode published = schema.openApi().orElseThrow().deepCopy();
        unfold(published);
        components.addEnvelope(published, OBJECT);
        return add(SchemaComponents.compacted(published), definition.kind());
    }

    /// @param item reference to the schema of the kind
    /// @return a reference to the schema of its lists
    ObjectNode addList(ObjectNode item) {
        ObjectNode list = JsonNodeFactory.instance.objectNode();
        list.put("description", "A list of " + definition.kind().kind() + " objects.");
        list.put("type", "object").putArray("required").add("items");
        list.putObject("properties")
                .putObject("items")
                .put("description", "The objects of the list.")
                .put("type", "array")
                .set("items", item);
        components.addEnvelope(list, OBJECT + "List");
        return add(list, definition.kind().groupVersion().kind(definition.listKind()));
    }

    private ObjectNode add(ObjectNode published, GroupVersionKind kind) {
        SchemaComponents.markAs(published, kind);
        for (SelectableField each : definition.selectableFields()) {
            published
                    .withArrayProperty("x-kubernetes-selectable-fields")
                    .addObject()
                    .put("fieldPath", each.label());
        }
        String prefix = schema.name().substring(0, schema.name().lastIndexOf('.') + 1);
        return components.add(prefix + kind.kind(), published);
    }

    /// Spells out the extensions of Kubernetes, for tools that know only OpenAPI.
    private void unfold(JsonNode node) {
        if (!(node instanceof ObjectNode part)) {
            return;
        }
        part.path("properties").forEach(this::unfold);
        unfold(part.path("items"));
        unfold(part.path("additionalProperties"));
        if (part.path("x-kubernetes-int-or-string").asBoolean(false) && !part.has("anyOf")) {
            ArrayNode types = part.putArray("anyOf");
            types.addObject().put("type", "integer");
            types.addObject().put("type", "string");
        }
        if (part.path("x-kubernetes-embedded-resource").asBoolean(false)) {
            components.addEnvelope(part, OBJECT);
            ArrayNode required = part.withArrayProperty("required");
            for (String field : List.of("kind", "apiVersion")) {
                if (required.valueStream().noneMatch(each -> each.asText("").equals(field))) {
                    required.add(field);
                }
            }
        }
    }
}
