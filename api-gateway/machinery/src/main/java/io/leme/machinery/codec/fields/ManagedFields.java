package io.leme.machinery.codec.fields;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.ObjectSchema;
import io.leme.machinery.codec.schema.ZeroFields;
import io.leme.machinery.codec.schema.ZeroValues;
import io.leme.machinery.codec.text.SettledParts;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ErrorLimits;
import io.leme.machinery.meta.status.StatusCause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Maintains `metadata.managedFields` for the objects of one kind, and merges server-side apply by
/// it.
///
/// @param schema of the kind
/// @param apiVersion version of the writer, and of all objects that are passed in
/// @param versions in which other managers may have written
/// @param settled the parts that applies can skip
public record ManagedFields(
        ObjectSchema schema,
        String apiVersion,
        KindVersions versions,
        SettledParts settled,
        ZeroFields zeroFields) {
    private static final String BEFORE_FIRST = "before-first-apply";

    /// For a kind with one version, and a single write.
    public ManagedFields(ObjectSchema schema, String apiVersion) {
        this(schema, apiVersion, new KindVersions.Single(schema, apiVersion), new SettledParts());
    }

    ManagedFields(
            ObjectSchema schema, String apiVersion, KindVersions versions, SettledParts settled) {
        this(schema, apiVersion, versions, settled, new ZeroFields(settled));
    }

    /// A write.
    ///
    /// @param manager who writes
    /// @param subresource through which
    /// @param time now, RFC 3339
    /// @param ignored fields of the object that this way of writing leaves alone
    /// @param written paths of those that it can change, as [FieldSet#within] takes them
    public record Writer(
            String manager,
            String subresource,
            String time,
            List<String> ignored,
            List<List<String>> written) {
        Writer ignoringNothing() {
            return new Writer(manager, subresource, time, List.of(), List.of(List.of()));
        }

        /// The changes that count as those of this write.
        FieldDifference changes(ObjectNode before, ObjectNode after, ObjectSchema schema) {
            FieldDifference difference =
                    FieldDifference.between(
                            TrackedFields.of(before, ignored),
                            TrackedFields.of(after, ignored),
                            TypeRef.of(schema));
            return new FieldDifference(
                    difference.changed().within(written), difference.removed().within(written));
        }
    }

    /// Updates the entries after a create, an update or a patch. An existing object without entries
    /// gets none until its first apply, and one that does not fit the schemas of its managers keeps
    /// its entries, both as in Kubernetes.
    ///
    /// @param live state before; null for a new object
    /// @param object state after; its `managedFields` are replaced
    public void track(@Nullable ObjectNode live, ObjectNode object, Writer writer) {
        try {
            trackTyped(live, object, writer);
        } catch (TypedVersions.UntypedException _) {
            ManagedFieldsEntries.write(
                    object, live == null ? new ArrayList<>() : ManagedFieldsEntries.stored(live));
        }
    }

    private void trackTyped(@Nullable ObjectNode live, ObjectNode object, Writer writer) {
        ObjectNode before = live == null ? ZeroValues.emptyObject(schema) : live;
        List<ManagedFieldsEntry> managers =
                writer.subresource().isEmpty()
                        ? ManagedFieldsEntries.sentOrStored(before, object)
                        : ManagedFieldsEntries.stored(before);
        if (live == null || !managers.isEmpty()) {
            managers.removeIf(this::isObsolete);
            var typed = new TypedVersions(this, before);
            boolean reconciled = reconcile(managers, before, typed);
            // Validation refuses an object that does not fit, but not for a spec beside a status.
            if (!writer.subresource().isEmpty()
                    && schema.openApi().isPresent()
                    && !before.path("spec").equals(object.path("spec"))) {
                requireTyped("new", object, typed);
            }
            VersionedChanges changes = new VersionedChanges(this, typed, before, object, writer);
            if (reconciled) {
                changes.convertEvenIfSame();
            }
            ManagedFieldsEntry self = entry(writer, false, changes.in(apiVersion).changed());
            Optional<ManagedFieldsEntry> last =
                    ManagedFieldsEntries.take(managers, self)
                            .map(each ->
                                    each.with(
                                            each.fields().minus(changes.in(apiVersion).removed())));
            managers.replaceAll(changes::takeIfConvertible);
            managers.add(last.map(each -> each.extendedBy(self)).orElse(self));
        }
        ManagedFieldsEntries.write(object, managers);
    }

    /// Merges a configuration into an object as [#apply] does, without owners and conflicts.
    ///
    /// @param object not changed
    /// @throws io.leme.machinery.meta.status.ApiException BadRequest if the configuration has an
    ///   atomic list, map or structure, because it can't know the rest of it
    public ObjectNode merge(ObjectNode object, ObjectNode configuration) {
        TypeRef shape = TypeRef.of(schema);
        requireNoDuplicates(configuration, shape);
        refuseAtomic(configuration, shape, "");
        return (ObjectNode) new TreeMerge(settled).merge(object, configuration, shape);
    }

    private static void refuseAtomic(JsonNode value, TypeRef shape, String path) {
        if (!value.isContainerNode() || value.isEmpty()) {
            return;
        }
        if (!shape.isGranular(value)) {
            throw ApiErrors.badRequest(
                    "invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: "
                            + path);
        }
        shape.children(value)
                .forEach((element, child) ->
                        refuseAtomic(
                                child, shape.child(element), path + "." + element.substring(2)));
    }

    /// Applies a configuration. The manager then owns every field in it. Fields that it applied
    /// before and no longer names are removed, unless another manager owns them.
    ///
    /// @param live null when the object does not exist
    /// @param configuration not changed
    /// @return the merged object with its new `managedFields`
    /// @throws io.leme.machinery.meta.status.ApiException Conflict when the configuration would
    ///   change fields of other managers, code 500 when elements of a list have the same key or the
    ///   object does not fit the schemas of its managers
    public ObjectNode apply(
            @Nullable ObjectNode live, ObjectNode configuration, Writer writer, boolean force) {
        try {
            return applyTyped(live, configuration, writer, force);
        } catch (TypedVersions.UntypedException untyped) {
            throw ApiErrors.unknown(String.valueOf(untyped.getMessage()));
        }
    }

    private ObjectNode applyTyped(
            @Nullable ObjectNode live, ObjectNode configuration, Writer writer, boolean force) {
        TypeRef shape = TypeRef.of(schema);
        requireNoDuplicates(configuration, shape);
        ObjectNode before = live == null ? ZeroValues.emptyObject(schema) : live;
        List<ManagedFieldsEntry> managers =
                live == null ? new ArrayList<>() : beforeApply(live, writer);
        var typed = new TypedVersions(this, before);
        reconcile(managers, before, typed);
        if (versions.schemasVary()) {
            managers.forEach(each -> typed.live(each.apiVersion()));
        }
        Optional<ManagedFieldsEntry> last =
                ManagedFieldsEntries.take(managers, entry(writer, true, FieldSet.EMPTY));
        FieldSet owned =
                last.filter(each -> each.apiVersion().equals(apiVersion))
                        .map(ManagedFieldsEntry::fields)
                        .orElse(FieldSet.EMPTY);
        ManagedFieldsEntry self =
                entry(
                        writer,
                        true,
                        TrackedFields.named(configuration, writer, shape, owned, settled));
        ObjectNode merged = (ObjectNode) new TreeMerge(settled).merge(live, configuration, shape);
        if (last.isPresent()) {
            merged = new ApplyPruning(typed, apiVersion).prune(merged, last.get(), self, managers);
        }
        // Before zeros are dropped, because an applied zero changes a value and does not remove it.
        VersionedChanges changes = new VersionedChanges(this, typed, before, merged, writer);
        if (!force) {
            refuseConflicts(managers, changes, before, writer);
        }
        managers.replaceAll(changes::take);
        // A manager that only becomes an owner keeps its time, or has none.
        boolean same = live != null && changes.in(apiVersion).isEmpty();
        managers.add(same ? self.at(last.map(ManagedFieldsEntry::time).orElse("")) : self);
        if (writer.manager().equals(LastAppliedAnnotation.MANAGER)) {
            LastAppliedAnnotation.update(merged, configuration);
        }
        zeroFields.removeFrom(merged, schema);
        ManagedFieldsEntries.write(merged, managers);
        return merged;
    }

    /// Fits the entries to the present schemas, and tells whether any has changed.
    private boolean reconcile(
            List<ManagedFieldsEntry> managers, ObjectNode live, TypedVersions typed) {
        if (!versions.schemasVary()) {
            return false;
        }
        requireTyped("live", live, typed);
        List<ManagedFieldsEntry> before = List.copyOf(managers);
        managers.replaceAll(each ->
                each.with(
                        each.fields()
                                .reconciled(TypeRef.of(typed.schema(each.apiVersion())), settled)));
        return !managers.equals(before);
    }

    /// The entries of an object; if it has none, one that owns all its fields.
    private List<ManagedFieldsEntry> beforeApply(ObjectNode live, Writer writer) {
        List<ManagedFieldsEntry> managers = ManagedFieldsEntries.stored(live);
        if (managers.isEmpty()) {
            FieldSet all = writer.changes(ZeroValues.emptyObject(schema), live, schema).changed();
            managers.add(
                    new ManagedFieldsEntry(
                            BEFORE_FIRST,
                            false,
                            apiVersion,
                            writer.time(),
                            writer.subresource(),
                            all));
        }
        managers.removeIf(this::isObsolete);
        return managers;
    }

    /// Whether an entry names its fields in a version that the kind no longer has.
    private boolean isObsolete(ManagedFieldsEntry entry) {
        return !entry.apiVersion().equals(apiVersion)
                && versions.schema(entry.apiVersion()).isEmpty();
    }

    private void refuseConflicts(
            List<ManagedFieldsEntry> others,
            VersionedChanges changes,
            ObjectNode live,
            Writer writer) {
        ApplyConflicts conflicts = new ApplyConflicts();
        FieldSet unchanged = null;
        for (ManagedFieldsEntry other : others) {
            FieldSet fields = changes.in(other.apiVersion()).changed().intersection(other.fields());
            if (!fields.isEmpty() && writer.manager().equals(LastAppliedAnnotation.MANAGER)) {
                if (unchanged == null) {
                    unchanged =
                            LastAppliedAnnotation.unchangedFields(
                                    live, apiVersion, TypeRef.of(schema), settled);
                }
                fields = fields.minus(unchanged);
            }
            conflicts.add(other, fields);
        }
        conflicts.requireNone();
    }

    /// Refuses a configuration with two list elements of the same key.
    private void requireNoDuplicates(ObjectNode configuration, TypeRef shape) {

        List<String> problems = new TreeMerge(settled).duplicates(configuration, shape);
        if (!problems.isEmpty()) {
            throw ApiErrors.unknown(
                    notTyped(
                            "patch",
                            configuration,
                            (problems.size() > 1 ? "errors:\n  " : "")
                                    + String.join("\n  ", problems)));
        }
    }

    private void requireTyped(String role, ObjectNode object, TypedVersions typed) {
        Optional<String> problem = typed.problem(object, apiVersion);
        if (problem.isPresent()) {
            throw new TypedVersions.UntypedException(notTyped(role, object, problem.get()));
        }
    }

    private String notTyped(String role, ObjectNode object, String problem) {
        ObjectMeta meta = ObjectMeta.of(object);
        return "failed to create typed %s object (%s/%s; %s, Kind=%s): %s"
                .formatted(
                        role,
                        meta.namespace(),
                        meta.name(),
                        apiVersion.contains("/") ? apiVersion : "/" + apiVersion,
                        object.path("kind").asText(""),
                        problem);
    }

    private ManagedFieldsEntry entry(Writer writer, boolean applies, FieldSet fields) {
        return new ManagedFieldsEntry(
                writer.manager(), applies, apiVersion, writer.time(), writer.subresource(), fields);
    }

    /// Whether all entries of a `managedFields` can be parsed.
    public static boolean areValid(JsonNode entries) {
        return entries.valueStream().allMatch(each -> ManagedFieldsEntry.parse(each).isPresent());
    }

    /// Collects the fields of other managers that an apply would change.
    static final class ApplyConflicts {
        private final Map<String, List<String>> pathsByManager = new TreeMap<>();
        private final List<StatusCause> causes = new ArrayList<>();
        private int count;

        void add(ManagedFieldsEntry owner, FieldSet fields) {
            String manager = ErrorLimits.path(owner.describe());
            count += fields.size();
            for (String path : fields.paths(ErrorLimits.MAX_PROBLEMS - causes.size())) {
                pathsByManager.computeIfAbsent(manager, _ -> new ArrayList<>()).add(path);
                causes.add(
                        new StatusCause("FieldManagerConflict", "conflict with " + manager, path));
            }
        }

        /// @throws io.leme.machinery.meta.status.ApiException Conflict
        void requireNone() {
            if (!causes.isEmpty()) {
                throw ApiErrors.applyConflict(message(pathsByManager, count), causes);
            }
        }

        private static String message(Map<String, List<String>> conflicts, int count) {
            if (count == 1) {
                var only = conflicts.entrySet().iterator().next();
                return "Apply failed with 1 conflict: conflict with %s: %s"
                        .formatted(only.getKey(), only.getValue().getFirst());
            }
            List<String> parts = new ArrayList<>();
            conflicts.forEach((manager, paths) ->
                    parts.add("conflicts with " + manager + ":\n- " + String.join("\n- ", paths)));
            return "Apply failed with " + count + " conflicts: " + String.join("\n", parts);
        }
    }
}
