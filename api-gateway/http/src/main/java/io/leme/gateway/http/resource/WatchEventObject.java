package io.leme.gateway.http.resource;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.registry.ResourceDefinition;
import io.leme.gateway.storage.WatchSignal;
import io.leme.machinery.codec.ApiObject;

/// The `object` field of watch events, in the representation that the client asked for.
sealed interface WatchEventObject {
    String INITIAL_EVENTS_END = "k8s.io/initial-events-end";

    /// The JSON of a changed object; must not be modified.
    byte[] json(ApiObject object);

    /// The representation of a bookmark, which carries only a resource version.
    ObjectNode tree(WatchSignal.Bookmark bookmark);

    /// Complete objects.
    record Objects(ResourceDefinition definition) implements WatchEventObject {

        @Override
        public byte[] json(ApiObject object) {
            return object.json();
        }

        @Override
        public ObjectNode tree(WatchSignal.Bookmark bookmark) {
            ObjectNode object = JsonNodeFactory.instance.objectNode();
            object.put("kind", definition.kind().kind());
            object.put("apiVersion", definition.kind().apiVersion());
            object.set("metadata", bookmarkMetadata(bookmark));
            return object;
        }
    }

    /// Metadata only.
    record Metadata(String version) implements WatchEventObject {
        @Override
        public byte[] json(ApiObject object) {
            return PartialObjectMetadata.json(object, version);
        }

        @Override
        public ObjectNode tree(WatchSignal.Bookmark bookmark) {
            return PartialObjectMetadata.ofMetadata(bookmarkMetadata(bookmark), version);
        }
    }

    /// Tables of one row. Only the first event of a watch contains the column definitions.
    ///
    /// Confined to the thread of the watch.
    final class Rows implements WatchEventObject {
        private final TableConverter table;
        private boolean columnsSent;

        Rows(TableConverter table) {
            this.table = table;
        }

        @Override
        public byte[] json(ApiObject object) {
            return table.event(object, includeColumns());
        }

        @Override
        public ObjectNode tree(WatchSignal.Bookmark bookmark) {
            return table.bookmark(bookmarkMetadata(bookmark), includeColumns());
        }

        private boolean includeColumns() {
            boolean first = !columnsSent;
            columnsSent = true;
            return first;
        }
    }

    private static ObjectNode bookmarkMetadata(WatchSignal.Bookmark bookmark) {
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        metadata.put("resourceVersion", Long.toString(bookmark.resourceVersion()));
        metadata.putNull("creationTimestamp");
        if (bookmark.initialEventsEnd()) {
            metadata.putObject("annotations").put(INITIAL_EVENTS_END, "true");
        }
        return metadata;
    }
}
