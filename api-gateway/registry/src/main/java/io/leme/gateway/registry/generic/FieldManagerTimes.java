package io.leme.gateway.registry.generic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.JsonEquality;
import io.leme.machinery.meta.ObjectMeta;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The times in `managedFields`. A server-side apply sets that of its manager before defaults are
/// filled in, because only then it is known which fields it leaves out. If the object is the same
/// in the end, it has to keep its times too, or else each apply would write a new revision.
final class FieldManagerTimes {
    private static final String METADATA = "metadata";
    private static final String ENTRIES = "managedFields";
    private static final Comparator<JsonNode> BY_MANAGER =
            by("manager")
                    .thenComparing(by("operation"))
                    .thenComparing(by("apiVersion"))
                    .thenComparing(by("subresource"));

    private FieldManagerTimes() {}

    private static Comparator<JsonNode> by(String field) {
        return Comparator.comparing(entry -> entry.path(field).asText(""));
    }

    /// Restores the `managedFields` of the current object if the new one has only other times.
    static void restoreIfSame(ObjectNode object, ObjectNode current) {
        if (current.path(METADATA).has(ENTRIES)
                && haveSameContent(object, current)
                && entriesWithoutTimes(object).equals(entriesWithoutTimes(current))) {
            ObjectMeta.of(object).writable().set(ENTRIES, current.path(METADATA).path(ENTRIES));
        }
    }

    /// Whether two states differ in `managedFields` at most.
    static boolean haveSameContent(ObjectNode object, ObjectNode current) {
        return JsonEquality.same(withoutTimes(object), withoutTimes(current));
    }

    /// A copy without `managedFields`, and without the version, which a request may leave out.
    private static ObjectNode withoutTimes(ObjectNode object) {
        ObjectNode copy = copy(object);
        ObjectNode metadata = copy(object.path(METADATA));
        metadata.remove(ENTRIES);
        metadata.remove("resourceVersion");
        copy.set(METADATA, metadata);
        return copy;
    }

    /// In an order that does not depend on their times, by which the object has them.
    private static List<ObjectNode> entriesWithoutTimes(ObjectNode object) {
        List<ObjectNode> entries = new ArrayList<>();
        for (JsonNode each : object.path(METADATA).path(ENTRIES)) {
            entries.add(copy(each).without("time"));
        }
        entries.sort(BY_MANAGER);
        return entries;
    }

    /// A copy that shares the values of the fields.
    private static ObjectNode copy(JsonNode object) {
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        object.properties().forEach(each -> copy.set(each.getKey(), each.getValue()));
        return copy;
    }
}
