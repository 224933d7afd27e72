package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.meta.GroupVersionKind;
import io.leme.gateway.meta.option.QueryParameters;
import io.leme.gateway.meta.status.ApiErrors;
import io.leme.gateway.meta.status.FieldError;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.TableColumn;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// Converts objects to tables as printed by `kubectl get`: the columns of the kind, and a row for
/// each object.
///
/// @param definition defines the columns
/// @param version of `meta.k8s.io` that the client asked for
/// @param included how much of its object each row contains
/// @param clock for the age column
record TableConverter(
        ResourceDefinition definition, String version, Included included, InstantSource clock) {
    private static final GroupVersionKind POD = new GroupVersionKind("", "v1", "Pod");
    private static final GroupVersionKind IP_ADDRESS =
            new GroupVersionKind("networking.k8s.io", "v1", "IPAddress");

    /// How much of its object each row contains.
    enum Included {
        NONE,
        METADATA,
        OBJECT;

        static Included of(QueryParameters query) {
            String text = query.text("includeObject");
            return switch (text) {
                case "None" -> NONE;
                case "", "Metadata" -> METADATA;
                case "Object" -> OBJECT;
                default ->
                        throw ApiErrors.badRequest(
                                "Unable to convert to Table as requested: "
                                        + FieldError.invalid(
                                                "includeObject",
                                                text,
                                                "must be 'Metadata', 'Object', 'None', or empty"));
            };
        }
    }

    /// The table of the given objects.
    ///
    /// @param metadata of the list, or the resource version of a single object
    ObjectNode table(ObjectNode metadata, List<ObjectNode> objects) {
        ObjectNode table = envelope(metadata, true);
        Instant now = clock.instant();
        ArrayNode rows = table.putArray("rows");
        objects.forEach(object -> rows.add(row(object, now)));
        return table;
    }

    /// The table of one row in a watch event.
    ObjectNode event(ObjectNode object, boolean withColumns) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        metadata.set("resourceVersion", object.path("metadata").path("resourceVersion"));
        ObjectNode table = envelope(metadata, withColumns);
        table.putArray("rows").add(row(object, clock.instant()));
        return table;
    }

    /// The table in a bookmark: its one row has empty cells and a resource version.
    ObjectNode bookmark(ObjectNode metadata, boolean withColumns) {
        ObjectNode own = JsonNodeFactory.instance.objectNode();
        own.set("resourceVersion", metadata.path("resourceVersion"));
        ObjectNode table = envelope(own, withColumns);
        ObjectNode row = table.putArray("rows").addObject();
        ArrayNode cells = row.putArray("cells");
        definition.columns().forEach(_ -> cells.add(""));
        row.set("object", PartialObjectMetadata.ofMetadata(metadata, version));
        return table;
    }

    private ObjectNode envelope(ObjectNode metadata, boolean withColumns) {
        ObjectNode table = JsonNodeFactory.instance.objectNode();
        table.put("kind", "Table").put("apiVersion", "meta.k8s.io/" + version);
        table.set("metadata", metadata);
        if (withColumns) {
            ArrayNode columns = table.putArray("columnDefinitions");
            definition.columns().forEach(column -> columns.add(column(column)));
        } else {
            table.putNull("columnDefinitions");
        }
        return table;
    }

    private static ObjectNode column(TableColumn column) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("name", column.name())
                .put("type", column.type())
                .put("format", column.format())
                .put("description", column.description())
                .put("priority", column.priority());
    }

    private ObjectNode row(ObjectNode object, Instant now) {
        ObjectNode row = JsonNodeFactory.instance.objectNode();
        ArrayNode cells = row.putArray("cells");
        for (TableColumn column : definition.columns()) {
            JsonNode cell = column.cell().of(object, now);
            cells.add(cell);
        }
        if (definition.kind().equals(POD)) {
            addCompletion(row, object.path("status").path("phase").asText(""));
        } else if (definition.kind().equals(IP_ADDRESS)) {
            // Kubernetes sends the age, although it declares no column for it.
            cells.add(TableColumn.AGE.cell().of(object, now));
        }
        switch (included) {
            case NONE -> row.putNull("object");
            case METADATA -> row.set("object", PartialObjectMetadata.of(object, version));
            case OBJECT -> row.set("object", object);
        }
        return row;
    }

    /// Marks the row of a pod that has ended, which clients may hide or dim.
    private static void addCompletion(ObjectNode row, String phase) {
        boolean failed = phase.equals("Failed");
        if (failed || phase.equals("Succeeded")) {
            row.putArray("conditions")
                    .addObject()
                    .put("type", "Completed")
                    .put("status", "True")
                    .put("reason", phase)
                    .put(
                            "message",
                            failed ? "The pod failed." : "The pod has completed successfully.");
        }
    }
}
