package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.admission.plugin.DefaultClasses;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.registry.TableColumn;
import io.leme.machinery.codec.ApiObject;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.option.QueryParameters;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.FieldError;
import io.leme.machinery.view.ConditionStatus;
import io.leme.machinery.view.PodPhase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.StreamSupport;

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
    private static final GroupVersionKind STORAGE_CLASS =
            new GroupVersionKind("storage.k8s.io", "v1", "StorageClass");
    private static final byte[] OBJECT_FIELD = ",\"object\":".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

    /// Tables with the same columns share cells within a second, which is the precision of ages.
    private record CellsForm(List<TableColumn> columns, long second) {
        @Override
        public boolean equals(Object other) {
            return other instanceof CellsForm form
                    && second == form.second
                    && columns.equals(form.columns);
        }

        /// Leaves out the columns, whose hash is costly.
        @Override
        public int hashCode() {
            return Long.hashCode(second);
        }
    }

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
    ListDocument table(ObjectNode metadata, Iterable<ApiObject> objects, EncodingCache cache) {
        if (definition.kind().equals(STORAGE_CLASS)) {
            return storageClasses(metadata, objects);
        }
        return new ListDocument(
                envelope(metadata, true),
                "rows",
                objects,
                (object, out) -> {
                    Instant now = clock.instant();
                    var form = new CellsForm(definition.columns(), now.getEpochSecond());
                    row(object, cache.get(object, form, () -> cells(object.view(), now)), out);
                });
    }

    /// Of several classes that are annotated as the default, only the one in effect is shown so.
    private ListDocument storageClasses(ObjectNode metadata, Iterable<ApiObject> classes) {
        String effective =
                DefaultClasses.defaultStorageClass(
                                StreamSupport.stream(classes.spliterator(), false)
                                        .map(ApiObject::view))
                        .orElse("");
        return new ListDocument(
                envelope(metadata, true),
                "rows",
                classes,
                (each, out) -> {
                    ObjectNode shown = each.copy();
                    if (!each.meta().name().equals(effective)) {
                        shown.withObjectProperty("metadata").remove("annotations");
                    }
                    row(each, cells(shown, clock.instant()), out);
                });
    }

    /// The JSON of the table of one row in a watch event.
    byte[] event(ApiObject object, boolean withColumns) {
        var table =
                new ListDocument(
                        envelope(metadata(object), withColumns),
                        "rows",
                        List.of(object),
                        (each, out) -> row(each, cells(each.view(), clock.instant()), out));
        var json = new ByteArrayOutputStream();
        try {
            table.writeJson(json);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return json.toByteArray();
    }

    /// The metadata of the table of one object.
    static ObjectNode metadata(ApiObject object) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("resourceVersion", Long.toString(object.resourceVersion()));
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

    private void row(ApiObject object, byte[] cells, OutputStream out) throws IOException {
        out.write(cells, 0, cells.length - 1);
        out.write(OBJECT_FIELD);
        out.write(
                switch (included) {
                    case NONE -> NULL;
                    case METADATA -> PartialObjectMetadata.json(object, version);
                    case OBJECT -> object.json();
                });
        out.write('}');
    }

    /// The JSON of a row without its object.
    private byte[] cells(ObjectNode object, Instant now) {
        ObjectNode row = JsonNodeFactory.instance.objectNode();
        ArrayNode cells = row.putArray("cells");
        for (TableColumn column : definition.columns()) {
            JsonNode cell = column.cell().of(object, now);
            cells.add(cell);
        }
        if (definition.kind().equals(POD)) {
            addCompletion(row, object.path("status").path("phase"));
        } else if (definition.kind().equals(IP_ADDRESS)) {
            // Kubernetes sends the age, although it declares no column for it.
            cells.add(TableColumn.AGE.cell().of(object, now));
        }
        return JsonText.compact(row);
    }

    /// Marks the row of a pod that has ended, which clients may hide or dim.
    private static void addCompletion(ObjectNode row, JsonNode phase) {
        boolean failed = PodPhase.FAILED.is(phase);
        if (failed || PodPhase.SUCCEEDED.is(phase)) {
            row.putArray("conditions")
                    .addObject()
                    .put("type", "Completed")
                    .put("status", ConditionStatus.TRUE.text())
                    .put("reason", phase.asText())
                    .put(
                            "message",
                            failed ? "The pod failed." : "The pod has completed successfully.");
        }
    }
}
