package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.meta.status.ApiException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The changes of one write, in each version that a field manager has used. The objects are
/// converted at most once for a version, and only if they differ.
final class VersionedChanges {
    private final ManagedFields kind;
    private final TypedVersions versions;
    private final ObjectNode after;
    private final ManagedFields.Writer writer;
    private final FieldDifference written;
    private boolean same;
    private final Map<String, FieldDifference> converted = new HashMap<>();

    /// Both objects are in the version of the writer.
    VersionedChanges(
            ManagedFields kind,
            TypedVersions versions,
            ObjectNode before,
            ObjectNode after,
            ManagedFields.Writer writer) {
        this.kind = kind;
        this.versions = versions;
        this.after = after;
        this.written = writer.changes(before, after, kind.schema());
        this.writer = writer;
        this.same =
                written.isEmpty()
                        && (!kind.versions().schemasVary()
                                || TrackedFields.of(before, List.of())
                                        .equals(TrackedFields.of(after, List.of())));
    }

    /// For a write that changes entries by itself, which it may only if the object fits them all.
    void convertEvenIfSame() {
        same = false;
    }

    FieldDifference in(String apiVersion) {
        return apiVersion.equals(kind.apiVersion()) || same
                ? written
                : converted.computeIfAbsent(apiVersion, this::convert);
    }

    private FieldDifference convert(String to) {
        ManagedFields.Writer seen =
                kind.versions().ignoresFieldsIn(to, writer.subresource())
                        ? writer
                        : writer.ignoringNothing();
        return seen.changes(
                versions.live(to),
                versions.convert(after, kind.apiVersion(), to, "failed to convert new object: "),
                versions.schema(to));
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
