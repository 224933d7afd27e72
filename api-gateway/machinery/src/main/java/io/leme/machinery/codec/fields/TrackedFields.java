package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.text.SettledParts;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The fields of an object that can have owners: all but its type, its name, and the metadata that
/// the server sets.
final class TrackedFields {
    private static final String METADATA = "metadata";
    private static final Set<String> TYPE = Set.of("kind", "apiVersion");
    private static final Set<String> UNTRACKED_METADATA =
            Set.of(
                    "name",
                    "namespace",
                    "creationTimestamp",
                    "selfLink",
                    "uid",
                    "generation",
                    "managedFields",
                    "resourceVersion");

    /// The path of the metadata, without its fields.
    static final FieldSet ONLY_METADATA = FieldSet.of(List.of(METADATA));

    private TrackedFields() {}

    /// A copy that shares the values of the fields. It always has `metadata`, so that no write adds
    /// or removes it.
    ///
    /// @param ignored top-level fields to leave out
    static ObjectNode of(ObjectNode object, List<String> ignored) {
        Set<String> left = new HashSet<>(ignored);

        ObjectNode tracked = JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> each : object.properties()) {
            if (!TYPE.contains(each.getKey()) && !left.contains(each.getKey())) {
                tracked.set(each.getKey(), each.getValue());
            }
        }
        ObjectNode metadata = tracked.putObject(METADATA);
        for (Map.Entry<String, JsonNode> each : object.path(METADATA).properties()) {
            if (!UNTRACKED_METADATA.contains(each.getKey())) {
                metadata.set(each.getKey(), each.getValue());
            }
        }
        return tracked;
    }

    /// The paths that a manager owns after it has applied a configuration.
    ///
    /// @param last as for [TreeFields#named]
    static FieldSet named(
            ObjectNode configuration,
            ManagedFields.Writer writer,
            TypeRef shape,
            FieldSet last,
            SettledParts settled) {
        return TreeFields.named(of(configuration, writer.ignored()), shape, last, settled)
                .minus(ONLY_METADATA)
                .within(writer.written())
                .sharedWith(last);
    }
}
