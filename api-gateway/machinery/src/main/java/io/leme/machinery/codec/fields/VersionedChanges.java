package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.ZeroValues;
import io.leme.machinery.meta.status.ApiException;
import java.util.HashMap;
import java.util.Map;

/// The changes of one write, in each version that a field manager has used. The objects are
/// converted at most once for a version, and only if they differ.
final class VersionedChanges {
    private final ManagedFields kind;
    private final ObjectNode before;
    private final ObjectNode after;
    private final ManagedFields.Writer writer;
    private final FieldDifference written;
    private final Map<String, FieldDifference> converted = new HashMap<>();

    /// Both objects are in the version of the writer.
    VersionedChanges(
            ManagedFields kind, ObjectNode before, ObjectNode after, ManagedFields.Writer writer) {
        this.kind = kind;
        this.before = before;
        this.after = after;
        this.writer = writer;
        this.written = writer.changes(before, after, kind.schema());
    }

    FieldDifference in(String apiVersion) {
        return apiVersion.equals(kind.apiVersion()) || written.isEmpty()
                ? written
                : converted.computeIfAbsent(apiVersion, this::convert);
    }

    private FieldDifference convert(String to) {
        KindVersions versions = kind.versions();
        ObjectSchema schema = versions.schema(to).orElseThrow();
        boolean created = before.path("metadata").isEmpty();
        return writer.changes(
                created
                        ? ZeroValues.emptyObject(schema)
                        : versions.convert(before, kind.apiVersion(), to),
                versions.convert(after, kind.apiVersion(), to),
                schema);
    }

    /// The entry of another manager without the fields that were changed or removed.
    ManagedFieldsEntry take(ManagedFieldsEntry other) {
        FieldDifference changes = in(other.apiVersion());
        return other.with(other.fields().minus(changes.changed()).minus(changes.removed()));
    }

    /// As [#take], but while a conversion webhook fails, fields are compared by their names in the
    /// writer's version. Only an apply may fail because of managed fields.
    ManagedFieldsEntry takeIfConvertible(ManagedFieldsEntry other) {
        try {
            return take(other);
        } catch (ApiException notConverted) {
            converted.put(other.apiVersion(), written);
            return take(other);
        }
    }
}
