package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.history.diff.NamedReferences.Use;
import io.leme.gateway.history.diff.Referents.Lookup;
import io.leme.gateway.history.diff.UndoFindings.Fate;
import io.leme.machinery.meta.GroupKind;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.JsonFields;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Checks the references in an old version against the current objects. Only references that the
/// undo would restore are checked.
///
/// @param old the version to go back to
/// @param present a missing node if the object is to be created
/// @param desired what is to be written; the checks take out of it what would do harm
record ReferenceChecks(UndoFindings findings, JsonNode old, JsonNode present, ObjectNode desired) {
    private static final String OWNERS = "ownerReferences";
    private static final String ACCOUNT_NAME = "kubernetes.io/service-account.name";
    private static final String ACCOUNT_UID = "kubernetes.io/service-account.uid";

    void run(GroupResource resource, GroupKind kind) {
        // An object does not outlive its namespace.
        if (!namespace().isEmpty() && !UndoPlanner.uid(old).equals(UndoPlanner.uid(present))) {
            checkNamespace();
        }
        checkOwners();
        var definitions = new DefinitionChecks(findings);
        definitions.checkObjectOf(resource);
        switch (kind.toString()) {
            case "Secret" -> checkToken();
            case "Pod" -> checkNode();
            case "Lease.coordination.k8s.io" -> checkHolder();
            case "PersistentVolumeClaim" ->
                    new VolumeChecks(findings, present).checkClaim(desired, old);
            case "PersistentVolume" -> new VolumeChecks(findings, present).checkVolume(desired);
            case "RoleBinding.rbac.authorization.k8s.io",
                    "ClusterRoleBinding.rbac.authorization.k8s.io" ->
                    checkRole();
            case "CustomResourceDefinition.apiextensions.k8s.io" ->
                    definitions.checkChange(present, desired);
            default -> {}
        }
        Map<Referent, Use> named = NamedReferences.of(kind, desired);
        named.keySet().removeAll(NamedReferences.of(kind, present).keySet());
        named.forEach(this::checkNamed);
    }

    private String namespace() {
        return desired.at("/metadata/namespace").asText("");
    }

    private void checkNamespace() {
        Referent namespace = Referent.core("Namespace", "", namespace());
        Fate fate = findings.fate(namespace);
        if (fate == Fate.GONE) {
            findings.refuse(fate.of(namespace) + "; undo its deletion first");
        } else if (fate == Fate.REPLACED) {
            findings.risk(
                    fate.of(namespace)
                            + "; another tenant may get this object of the earlier namespace");
        }
    }

    /// The garbage collector deletes an object whose owners are gone, so only a reference that is
    /// known to hold comes back. A successor that has adopted the object keeps it.
    private void checkOwners() {
        ObjectNode metadata = desired.withObjectProperty("metadata");
        JsonNode current = present.path("metadata").path(OWNERS);
        Set<JsonNode> kept = new LinkedHashSet<>();
        for (JsonNode reference : metadata.path(OWNERS)) {
            Referent owner = Referent.of(reference, namespace());
            Fate fate =
                    has(current, reference)
                            ? Fate.SAME
                            : findings.fate(owner, reference.path("uid").asText());
            if (fate == Fate.SAME) {
                kept.add(reference);
            } else {
                current.valueStream()
                        .filter(each -> Referent.of(each, namespace()).equals(owner))
                        .forEach(kept::add);
                findings.warn(
                        "the owner "
                                + fate.of(owner)
                                + "; the old reference to it is left out, so that the garbage"
                                + " collector does not delete this object");
            }
        }
        if (kept.isEmpty()) {
            metadata.remove(OWNERS);
        } else {
            metadata.putArray(OWNERS).addAll(kept);
        }
    }

    private void checkNamed(Referent referent, Use use) {
        Fate fate = findings.fate(referent);
        if (fate == Fate.SAME || fate == Fate.UNKNOWN) {
            return;
        }
        String fact = fate.of(referent);
        switch (use) {
            case NEEDS -> findings.warn(fact + ", and this object refers to it");
            case CALLS ->
                    findings.risk(fact + ", and the server would send it the requests of others");
            case TRUSTS -> {
                if (fate == Fate.GONE) {
                    findings.warn(fact + "; whoever takes its place gets what this object gave it");
                } else {
                    findings.risk(fact + ", and would get what this object gave the earlier one");
                }
            }
        }
    }

    /// Deleting or replacing a token is the way to revoke it.
    private void checkToken() {
        String type = desired.path("type").asText();
        if (type.equals("bootstrap.kubernetes.io/token")
                && !desired.path("data").equals(present.path("data"))) {
            findings.risk("the old bootstrap token becomes valid again");
        }
        if (!type.equals("kubernetes.io/service-account-token")) {
            return;
        }
        JsonNode annotations = desired.at("/metadata/annotations");
        JsonNode current = present.at("/metadata/annotations");
        if (!annotations.path(ACCOUNT_NAME).equals(current.path(ACCOUNT_NAME))) {
            Referent account =
                    Referent.core(
                            "ServiceAccount", namespace(), annotations.path(ACCOUNT_NAME).asText());
            String uid = annotations.path(ACCOUNT_UID).asText("");
            Fate fate = uid.isEmpty() ? findings.fate(account) : findings.fate(account, uid);
            switch (fate) {
                case GONE ->
                        findings.refuse(
                                fate.of(account)
                                        + ", so its token would be deleted again; undo its"
                                        + " deletion first");
                case REPLACED ->
                        findings.risk(
                                fate.of(account)
                                        + ", and this Secret would get a token of the new one");
                case UNKNOWN ->
                        findings.warn(
                                fate.of(account) + "; without it this Secret is deleted again");
                case SAME -> {}
            }
        }
        if (!desired.at("/data/token").equals(present.at("/data/token"))) {
            findings.warn(
                    "the old token of the service account stays revoked; the token controller"
                            + " issues one to a Secret that has none");
        }
        JsonFields.copy(current, desired.withObject("/metadata/annotations"), ACCOUNT_UID);
        if (desired.has("data") || present.path("data").has("token")) {
            JsonFields.copy(present.path("data"), desired.withObjectProperty("data"), "token");
        }
    }

    private void checkNode() {
        Referent node = Referent.core("Node", "", desired.at("/spec/nodeName").asText(""));
        if (present.isMissingNode()
                && !node.name().isEmpty()
                && findings.now(node) instanceof Lookup.Absent) {
            findings.refuse(Fate.GONE.of(node) + ", so a pod on it would be deleted again");
        }
    }

    private void checkHolder() {
        String holder = present.at("/spec/holderIdentity").asText("");
        if (!holder.isEmpty() && !holder.equals(desired.at("/spec/holderIdentity").asText(""))) {
            findings.risk(
                    holder + " holds the lease now, and may go on acting beside the next holder");
        }
    }

    /// A subject that comes back gets the role as it is now.
    private void checkRole() {
        if (hasAll(present.path("subjects"), desired.path("subjects"))) {
            return;
        }
        Referent role = Referent.of(desired.path("roleRef"), namespace());
        if (findings.fate(role) != Fate.UNKNOWN
                && findings.now(role) instanceof Lookup.Found(JsonNode now)
                && !(findings.then(role) instanceof Lookup.Found(JsonNode then)
                        && hasAll(then.path("rules"), now.path("rules")))) {
            findings.risk(
                    role + " has rules that it did not have then, and the subjects would get them");
        }
    }

    private static boolean has(JsonNode list, JsonNode element) {
        return list.valueStream().anyMatch(element::equals);
    }

    private static boolean hasAll(JsonNode list, JsonNode elements) {
        return elements.valueStream()
                .allMatch(list.valueStream().collect(Collectors.toSet())::contains);
    }
}
