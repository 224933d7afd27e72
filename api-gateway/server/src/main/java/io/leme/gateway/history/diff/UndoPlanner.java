package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.codec.schema.SchemaCatalog;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Plans the request that undoes a change of an object. It reverts only the fields that the change
/// made, and none of those in [Bookkeeping].
///
/// Threads: any.
public final class UndoPlanner {
    private final SchemaCatalog schemas;
    private final GroupVersionResource resource;
    private final GroupVersionKind kind;

    public UndoPlanner(
            SchemaCatalog schemas, GroupVersionResource resource, GroupVersionKind kind) {
        this.schemas = schemas;
        this.resource = resource;
        this.kind = kind;
    }

    /// All three objects are in the version of the resource.
    ///
    /// @param before null if the change created the object
    /// @param after null if the change deleted it
    /// @param present with its `resourceVersion`; null if there is no object of that name now
    public UndoPlan plan(
            @Nullable ObjectNode before, @Nullable ObjectNode after, @Nullable ObjectNode present) {
        if (before == null) {
            return after == null || present == null || !uid(after).equals(uid(present))
                    ? UndoPlan.nothing("the object that was created is gone already")
                    : delete(after, present);
        }
        if (after == null || (isTerminating(after) && !isTerminating(before))) {
            if (present == null) {
                return create(before);
            }
            return UndoPlan.nothing(
                    isTerminating(present)
                            ? "a deletion can't be stopped; undo it when the object is gone"
                            : "an object of this name exists again");
        }
        return present == null
                ? UndoPlan.nothing("the object has been deleted since; undo its deletion first")
                : patch(before, after, present);
    }

    private UndoPlan create(ObjectNode deleted) {
        List<String> warnings = new ArrayList<>();
        for (JsonNode owner : owners(deleted)) {
            warnings.add(
                    describe(owner)
                            + (isController(owner)
                                    ? " controlled this object and may have replaced it"
                                    : " owned this object")
                            + "; without an owner it will be deleted again");
        }
        contents().ifPresent(each -> warnings.add(each + " do not come back with it"));
        if (kind.group().equals("batch") && kind.kind().equals("Job")) {
            warnings.add("the Job runs again, also if it had finished");
        }
        warnings.addAll(applierWarnings(deleted));
        UndoRequest request =
                UndoRequest.create(resource, CreationManifest.of(kind.groupKind(), deleted));
        return new UndoPlan(Optional.of(request), Differences.NONE, List.of(), warnings);
    }

    private UndoPlan delete(ObjectNode created, ObjectNode present) {
        if (isTerminating(present)) {
            return UndoPlan.nothing("the object is being deleted already");
        }
        List<DifferingField> conflicts =
                ObjectDiff.all(root(), created, present).stream()
                        .filter(each -> !Bookkeeping.isRoutine(kind.groupKind(), each.path()))
                        .filter(each -> !each.path().equals(FieldPaths.LAST_APPLIED))
                        .toList();
        List<String> warnings = controllerWarnings(present, "create it again");
        contents().ifPresent(each -> warnings.add(each + " are deleted with it"));
        return new UndoPlan(
                Optional.of(UndoRequest.delete(resource, present)),
                Differences.NONE,
                shown(conflicts),
                warnings);
    }

    private UndoPlan patch(ObjectNode before, ObjectNode after, ObjectNode present) {
        var reversal = new Reversal(kind.groupKind());
        var desired = (ObjectNode) reversal.revert(root(), before, after, present);
        Differences differences =
                new ObjectDiff(schemas).between(kind, present, desired, DiffLimits.LONG);
        if (differences.isEmpty()) {
            return UndoPlan.nothing(
                    "the object is as it was before, except for its status and what the"
                            + " server and controllers keep");
        }
        List<DifferingField> conflicts = new ArrayList<>();
        if (!uid(after).equals(uid(present))) {
            conflicts.add(new DifferingField("metadata.uid", uid(after), uid(present)));
        }
        conflicts.addAll(reversal.conflicts());
        List<String> warnings = controllerWarnings(present, "write it back");
        warnings.addAll(applierWarnings(present));
        return new UndoPlan(
                Optional.of(UndoRequest.patch(resource, present, desired)),
                differences,
                shown(conflicts),
                warnings);
    }

    private ObjectField root() {
        return ObjectField.root(schemas.find(kind));
    }

    private List<DifferingField> shown(List<DifferingField> conflicts) {
        return DiffLimits.LONG.apply(kind, conflicts).items();
    }

    /// What a deletion of the object takes with it, beyond what it owns.
    private Optional<String> contents() {
        return switch (resource.groupResource().toString()) {
            case "namespaces" -> Optional.of("the objects in the namespace");
            case "customresourcedefinitions.apiextensions.k8s.io" ->
                    Optional.of("the objects of the custom kind");
            case "persistentvolumeclaims" ->
                    Optional.of("the data of a volume whose reclaim policy is Delete");
            default -> Optional.empty();
        };
    }

    private static List<String> controllerWarnings(ObjectNode object, String reaction) {
        return owners(object)
                .valueStream()
                .filter(UndoPlanner::isController)
                .map(owner ->
                        "%s controls this object and may %s; undo the change there"
                                .formatted(describe(owner), reaction))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /// Whoever changes a field becomes its manager, and no request can say otherwise.
    private static List<String> applierWarnings(ObjectNode object) {
        return object.path("metadata")
                .path("managedFields")
                .valueStream()
                .filter(entry ->
                        entry.path("operation").asText().equals("Apply")
                                && !entry.has("subresource"))
                .map(entry ->
                        entry.path("manager").asText()
                                + " uses server-side apply on this object: it may apply its change"
                                + " again, and needs --force-conflicts for what the undo writes")
                .toList();
    }

    private static JsonNode owners(ObjectNode object) {
        return object.path("metadata").path("ownerReferences");
    }

    private static boolean isController(JsonNode owner) {
        return owner.path("controller").asBoolean();
    }

    private static String describe(JsonNode owner) {
        return owner.path("kind").asText() + " " + owner.path("name").asText();
    }

    private static JsonNode uid(ObjectNode object) {
        return object.path("metadata").path("uid");
    }

    private static boolean isTerminating(ObjectNode object) {
        return object.path("metadata").hasNonNull("deletionTimestamp");
    }
}
