package io.leme.gateway.history.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.history.diff.Referents.Lookup;
import io.leme.gateway.history.diff.UndoFindings.Fate;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.ClaimView;
import io.leme.machinery.view.ReclaimPolicy;
import io.leme.machinery.view.VolumePhase;
import io.leme.machinery.view.VolumeView;
import java.util.List;

/// Checks the undo of a claim or a volume, whose data the history does not have.
///
/// @param present a missing node if the object is to be created
record VolumeChecks(UndoFindings findings, JsonNode present) {
    private static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

    /// A claim asks for its volume again, unless that is known to be lost.
    void checkClaim(ObjectNode desired, JsonNode old) {
        Referent name = volumeOf(old);
        if (!present.isMissingNode() || name.name().isEmpty()) {
            return;
        }
        switch (findings.now(name)) {
            case Lookup.Unknown _ ->
                    findings.warn(
                            Fate.UNKNOWN.of(name)
                                    + "; the claim asks for it again, and is pending unless it"
                                    + " exists and an administrator frees it");
            case Lookup.Absent _ -> giveUp(Fate.GONE.of(name), desired, old);
            case Lookup.Found(JsonNode found) -> {
                var volume = new VolumeView(found);
                var claim =
                        new NamespacedName(
                                old.at("/metadata/namespace").asText(),
                                old.at("/metadata/name").asText());
                if (!volume.claim().orElse(claim).equals(claim)) {
                    giveUp(name + " belongs to another claim now", desired, old);
                } else if (!volume.claimUid().isEmpty() && !volume.has(ReclaimPolicy.RETAIN)) {
                    giveUp(name + " is being reclaimed", desired, old);
                } else {
                    askAgain(name, volume);
                }
            }
        }
    }

    private void askAgain(Referent name, VolumeView volume) {
        if (findings.fate(name) == Fate.REPLACED) {
            findings.warn(Fate.REPLACED.of(name) + ", and may have other data");
        }
        if (!volume.claimUid().isEmpty()) {
            findings.warn(
                    "the claim asks for the retained "
                            + name
                            + " again, and is pending until you run: kubectl patch pv "
                            + name.name()
                            + " -p '{\"spec\":{\"claimRef\":{\"uid\":null}}}'");
        }
    }

    private void giveUp(String why, ObjectNode desired, JsonNode old) {
        if (old.at("/metadata/annotations").has(BOUND_BY_CONTROLLER)) {
            desired.withObjectProperty("spec").remove("volumeName");
            findings.warn(why + "; the claim gets another volume, without its data");
        } else {
            findings.warn(why + "; the claim names it, and stays pending");
        }
    }

    void checkVolume(ObjectNode desired) {
        var now = new VolumeView(present);
        var wanted = new VolumeView(desired);
        if (!wanted.claim().equals(now.claim()) || !wanted.claimUid().equals(now.claimUid())) {
            if (!now.claimUid().isEmpty()) {
                findings.risk(
                        "the volume is taken from its claim, and another one may get its data");
            }
            wanted.claim().ifPresent(claim -> checkBinding(claim, desired));
        }
        if (present.isMissingNode() && wanted.has(ReclaimPolicy.DELETE)) {
            findings.warn(
                    "the reclaim policy is Delete, so the storage behind the volume may be gone");
        }
        if (now.has(ReclaimPolicy.RETAIN)
                && !wanted.has(ReclaimPolicy.RETAIN)
                && !wanted.claimUid().isEmpty()
                && !now.is(VolumePhase.BOUND)) {
            findings.risk(
                    "the volume is released, so the old reclaim policy deletes its data at once");
        }
    }

    /// A volume that has the uid of a claim that is gone would be reclaimed.
    private void checkBinding(NamespacedName name, ObjectNode desired) {
        Referent claim = Referent.core("PersistentVolumeClaim", name.namespace(), name.name());
        String uid = new VolumeView(desired).claimUid();
        Fate fate = uid.isEmpty() ? findings.fate(claim) : findings.fate(claim, uid);
        if (fate == Fate.SAME) {
            return;
        }
        desired.withObject("/spec/claimRef").remove(List.of("uid", "resourceVersion"));
        findings.warn(
                fate.of(claim)
                        + "; the volume is reserved for that name, so that it is not reclaimed");
        if (fate == Fate.REPLACED
                || findings.fate(Referent.core("Namespace", "", name.namespace()))
                        == Fate.REPLACED) {
            findings.risk(
                    "the claim "
                            + name
                            + " or its namespace is another one now, and may get the data");
        }
    }

    void checkDeletionOfClaim() {
        Referent name = volumeOf(present);
        if (!name.name().isEmpty()
                && !(findings.now(name) instanceof Lookup.Found(JsonNode volume)
                        && new VolumeView(volume).has(ReclaimPolicy.RETAIN))) {
            findings.risk("the claim is bound to " + name + ", whose data no undo brings back");
        }
    }

    private static Referent volumeOf(JsonNode claim) {
        return Referent.core("PersistentVolume", "", new ClaimView(claim).volumeName());
    }
}
