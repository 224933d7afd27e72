package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.JsonFields;
import java.util.Comparator;
import java.util.Optional;

/// One entry of `metadata.managedFields`: a field manager and the fields that it owns.
///
/// @param name of the field manager
/// @param applies whether its operation is `Apply`, not `Update`
/// @param apiVersion version that the field names belong to
/// @param time of its last change, RFC 3339; empty if unknown
/// @param subresource that it wrote to; empty for the main resource
/// @param fields the owned fields
record ManagedFieldsEntry(
        String name,
        boolean applies,
        String apiVersion,
        String time,
        String subresource,
        FieldSet fields) {
    private static final String FIELDS = "fieldsV1";
    private static final String APPLY = "Apply";
    private static final String UPDATE = "Update";

    static final Comparator<ManagedFieldsEntry> ORDER =
            Comparator.comparingInt((ManagedFieldsEntry each) -> each.applies() ? 0 : 1)
                    .thenComparing(ManagedFieldsEntry::time)
                    .thenComparing(ManagedFieldsEntry::name)
                    .thenComparing(ManagedFieldsEntry::apiVersion)
                    .thenComparing(ManagedFieldsEntry::subresource);

    /// Parses an entry that a client sent; empty if it is invalid.
    static Optional<ManagedFieldsEntry> parse(JsonNode entry) {
        return isValid(entry)
                ? Optional.of(of(entry, FieldSet.parse(PathElement.sorted(entry.path(FIELDS)))))
                : Optional.empty();
    }

    /// Parses an entry of a stored object, which [#toJson] returned.
    static ManagedFieldsEntry stored(JsonNode entry) {
        return of(entry, FieldSet.parse(entry.path(FIELDS)));
    }

    private static boolean isValid(JsonNode entry) {
        String operation = entry.path("operation").asText("");
        return (operation.equals(APPLY) || operation.equals(UPDATE))
                && !entry.path("apiVersion").asText("").isEmpty()
                && entry.path("fieldsType").asText("").equals("FieldsV1")
                && (!entry.has(FIELDS) || PathElement.areAllValid(entry.path(FIELDS)));
    }

    private static ManagedFieldsEntry of(JsonNode entry, FieldSet fields) {
        return new ManagedFieldsEntry(
                entry.path("manager").asText(""),
                entry.path("operation").asText("").equals(APPLY),
                entry.path("apiVersion").asText(""),
                entry.path("time").asText(""),
                entry.path("subresource").asText(""),
                fields);
    }

    /// The same entry with another time.
    ManagedFieldsEntry at(String other) {
        return new ManagedFieldsEntry(name, applies, apiVersion, other, subresource, fields);
    }

    ObjectNode toJson() {
        ObjectNode entry = JsonNodeFactory.instance.objectNode();
        entry.put("manager", name);
        entry.put("operation", applies ? APPLY : UPDATE);
        entry.put("apiVersion", apiVersion);
        JsonFields.putUnlessEmpty(entry, "time", time);
        entry.put("fieldsType", "FieldsV1");
        entry.set(FIELDS, fields.toJson());
        JsonFields.putUnlessEmpty(entry, "subresource", subresource);
        return entry;
    }

    /// Whether two entries belong to the same manager, operation and subresource.
    boolean isSameAs(ManagedFieldsEntry other) {
        return name.equals(other.name)
                && applies == other.applies
                && subresource.equals(other.subresource)
                && (applies || apiVersion.equals(other.apiVersion));
    }

    ManagedFieldsEntry with(FieldSet otherFields) {
        return new ManagedFieldsEntry(name, applies, apiVersion, time, subresource, otherFields);
    }

    /// This entry after another update by its manager. Removing fields does not change its time.
    ManagedFieldsEntry extendedBy(ManagedFieldsEntry update) {
        return update.fields.isEmpty() ? this : update.with(fields.union(update.fields));
    }

    /// The manager, in the text of conflicts.
    String describe() {
        String text = "\"" + name + "\"";
        if (!subresource.isEmpty()) {
            text += " with subresource \"" + subresource + "\"";
        }
        return applies ? text : text + " using " + apiVersion;
    }
}
