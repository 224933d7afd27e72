package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.history.diff.Referents.Lookup;
import io.leme.gateway.history.diff.UndoFindings.Fate;
import io.leme.machinery.codec.schema.SchemaCatalog;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.ObjectMeta;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Plans the request that undoes a change of an object. It reverts only the fields that the change
/// made, and none of those in [Bookkeeping]. What comes back passes the [ReferenceChecks].
///
/// Threads: those of its [Referents].
public final class UndoPlanner {
    private final SchemaCatalog schemas;
    private final GroupVersionResource resource;
    private final GroupVersionKind kind;
    private final Referents referents;

    public UndoPlanner(
            SchemaCatalog schemas,
            GroupVersionResource resource,
            GroupVersionKind kind,
            Referents referents) {
        this.schemas = schemas;
        this.resource = resource;
        this.kind = kind;
        this.referents = referents;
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
            if (isLaterNamespace(before, present)) {
                return onlyKeys(present);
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
        ObjectNode manifest = CreationManifest.of(kind.groupKind(), deleted);
        UndoFindings findings = check(deleted, MissingNode.getInstance(), manifest);
        if (isNamespace()) {
            findings.restoreKeys(ObjectMeta.of(deleted).name());
        }
        controllers(deleted)
                .forEach(each ->
                        warnings.add(
                                each
                                        + " controlled this object and may have replaced it; a"
                                        + " controller deletes what it has too many of"));
        List<String> addresses = CreationManifest.lostAddresses(deleted, manifest);
        if (!addresses.isEmpty()) {
            warnings.add(
                    "these addresses and ports do not come back, because others may have been"
                            + " given them: "
                            + UndoFindings.listed(addresses));
        }
        contents().ifPresent(each -> warnings.add(each + " do not come back with it"));
        effectOfCreation().ifPresent(warnings::add);
        warnings.addAll(applierWarnings(deleted));
        return findings.addTo(
                new UndoPlan(
                        UndoRequest.create(resource, manifest),
                        Differences.NONE,
                        List.of(),
                        warnings));
    }

    private boolean isNamespace() {
        return resource.groupResource().toString().equals("namespaces");
    }

    private boolean isLaterNamespace(ObjectNode old, ObjectNode present) {
        return isNamespace() && !uid(old).equals(uid(present)) && !isTerminating(present);
    }

    private static void restoreKeysInto(ObjectNode later, UndoFindings findings) {
        findings.risk("the namespace has been created anew since, and may be another tenant's");
        findings.restoreKeys(ObjectMeta.of(later).name());
    }

    /// The request changes nothing, but fails unless the namespace is still the same.
    private UndoPlan onlyKeys(ObjectNode present) {
        var findings = new UndoFindings(referents);
        restoreKeysInto(present, findings);
        return findings.addTo(
                new UndoPlan(
                        UndoRequest.patch(resource, present, present),
                        Differences.NONE,
                        List.of(),
                        List.of()));
    }

    private Optional<String> effectOfCreation() {
        return switch (kind.groupKind().toString()) {
            case "Job.batch", "Pod" ->
                    Optional.of("the " + kind.kind() + " runs again, also if it had finished");
            case "ServiceAccount" ->
                    Optional.of(
                            "the account gets a new uid, so its old tokens stay invalid; the"
                                    + " bindings that name it hold again");
            case "Role.rbac.authorization.k8s.io", "ClusterRole.rbac.authorization.k8s.io" ->
                    Optional.of(
                            "all bindings that name the role give its rights, also those made"
                                    + " since");
            default -> Optional.empty();
        };
    }

    private UndoFindings check(ObjectNode old, JsonNode present, ObjectNode desired) {
        var findings = new UndoFindings(referents);
        new ReferenceChecks(findings, old, present, desired)
                .run(resource.groupResource(), kind.groupKind());
        return findings;
    }

    private UndoFindings checkDeletion(ObjectNode present) {
        var findings = new UndoFindings(referents);
        Referent namespace =
                Referent.core("Namespace", "", present.at("/metadata/namespace").asText(""));
        if (findings.now(namespace) instanceof Lookup.Found(JsonNode now)
                && findings.then(namespace) instanceof Lookup.Found(JsonNode then)
                && !uid(now).equals(uid(then))) {
            findings.risk(
                    Fate.REPLACED.of(namespace) + "; this object may belong to another tenant");
        }
        if (kind.groupKind().toString().equals("PersistentVolumeClaim")) {
            new VolumeChecks(findings, present).checkDeletionOfClaim();
            contents().ifPresent(each -> findings.warn(each + " are deleted with it"));
        } else {
            contents().ifPresent(each -> findings.risk(each + " are deleted with it"));
        }
        if (isNamespace()) {
            findings.deleteKeys(ObjectMeta.of(present));
        }
        return findings;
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
        return checkDeletion(present)
                .addTo(
                        new UndoPlan(
                                UndoRequest.delete(resource, present),
                                Differences.NONE,
                                shown(conflicts),
                                warnings));
    }

    private UndoPlan patch(ObjectNode before, ObjectNode after, ObjectNode present) {
        var reversal = new Reversal(kind.groupKind());
        // What was assigned to an earlier object, such as a cluster IP, does not come back.
        UnaryOperator<ObjectNode> compared =
                uid(before).equals(uid(after))
                        ? UnaryOperator.identity()
                        : object -> CreationManifest.of(kind.groupKind(), object);
        ObjectNode desired =
                reversal.revert(root(), compared.apply(before), compared.apply(after), present)
                        .deepCopy();
        UndoFindings findings = check(before, present, desired);
        Differences differences =
                new ObjectDiff(schemas).between(kind, present, desired, DiffLimits.LONG);
        if (isLaterNamespace(before, present)) {
            if (differences.isEmpty()) {
                return onlyKeys(present);
            }
            restoreKeysInto(present, findings);
        }
        if (differences.isEmpty()) {
            return findings.addTo(
                    UndoPlan.nothing(
                            "the object is as it was before, except for its status and what the"
                                    + " server and controllers keep"));
        }
        List<DifferingField> conflicts = new ArrayList<>();
        if (!uid(after).equals(uid(present))) {
            conflicts.add(new DifferingField("metadata.uid", uid(after), uid(present)));
        }
        conflicts.addAll(reversal.conflicts());
        List<String> warnings = controllerWarnings(present, "write it back");
        warnings.addAll(applierWarnings(present));
        if (!uid(before).equals(uid(after))) {
            warnings.add(
                    "the object has been created anew since, and gets the fields of the earlier"
                            + " one");
        }
        if (isTerminating(present)) {
            warnings.add("the object is being deleted, and the undo does not stop that");
        }
        return findings.addTo(
                new UndoPlan(
                        UndoRequest.patch(resource, present, desired),
                        differences,
                        shown(conflicts),
                        warnings));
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
        return controllers(object)
                .map(each ->
                        "%s controls this object and may %s; undo the change there"
                                .formatted(each, reaction))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /// The kind and name of each owner that controls the object.
    private static Stream<String> controllers(ObjectNode object) {
        return object.at("/metadata/ownerReferences")
                .valueStream()
                .filter(owner -> owner.path("controller").asBoolean())
                .map(owner -> owner.path("kind").asText() + " " + owner.path("name").asText());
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

    static JsonNode uid(JsonNode object) {
        return object.path("metadata").path("uid");
    }

    static boolean isTerminating(JsonNode object) {
        return object.path("metadata").hasNonNull("deletionTimestamp");
    }
}
