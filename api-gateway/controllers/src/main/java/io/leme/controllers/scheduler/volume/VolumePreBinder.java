package io.leme.controllers.scheduler.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.placement.NodeSelector;
import io.leme.machinery.view.ClaimView;
import io.leme.machinery.view.StorageView;
import java.util.Map;
import java.util.Optional;

/// Writes a [VolumePlan] into volumes and claims, and follows its progress.
///
/// Threads: any.
public record VolumePreBinder(ApiClient client, StorageObjects storage) {
    /// Says that a plan can't be carried out any more, so that its pod needs a new one.
    public static final class PlanFailedException extends Exception {
        public PlanFailedException(String message) {
            super(message);
        }

        PlanFailedException(String message, ApiException cause) {
            super(message, cause);
        }
    }

    /// Asks the volume binder and the provisioners for what the plan says. What is already written
    /// is not written again.
    ///
    /// @return false if an object has changed since the informer saw it, so that the call must be
    ///   repeated
    public boolean request(VolumePlan plan) throws PlanFailedException {
        try {
            write(plan);
            return true;
        } catch (ApiException refused) {
            if (refused.is(StatusReason.CONFLICT)) {
                return false;
            }
            throw new PlanFailedException(String.valueOf(refused.getMessage()), refused);
        }
    }

    private void write(VolumePlan plan) throws PlanFailedException {
        for (Map.Entry<NamespacedName, String> each : plan.existing().entrySet()) {
            KubeObject claim = claim(each.getKey());
            KubeObject volume = volume(each.getValue());
            if (volume.spec().has("claimRef")
                    && !volume.asVolume().refersTo(claim.key(), claim.uid())) {
                throw new PlanFailedException(
                        "pv \"%s\" is bound to another claim".formatted(volume.name()));
            }
            if (!volume.spec().has("claimRef") && !DelayedClaim.suits(volume, claim)) {
                throw new PlanFailedException(
                        "pv \"%s\" no longer suits its claim".formatted(volume.name()));
            }
            if (!volume.spec().path("claimRef").has("uid")) {
                client.update(volume, changed -> setClaim(changed, claim));
            }
        }
        for (NamespacedName key : plan.provisioned()) {
            KubeObject claim = claim(key);
            if (claim.annotation(ClaimView.SELECTED_NODE).isEmpty()) {
                client.update(
                        claim, changed -> annotate(changed, ClaimView.SELECTED_NODE, plan.node()));
            }
        }
    }

    /// Whether all claims are bound to volumes that the node can reach. The informers must have
    /// seen the writes of [#request].
    public boolean isDone(VolumePlan plan, KubeObject node) throws PlanFailedException {
        boolean done = true;
        for (NamespacedName key : plan.claims()) {
            KubeObject claim = claim(key);
            Optional<KubeObject> volume = storage.volumeOf(claim);
            requireUnderWay(plan, claim);
            if (!StorageObjects.isBound(claim) || volume.isEmpty()) {
                done = false;
            } else if (!NodeSelector.ofVolume(volume.get())
                    .map(nodes -> nodes.matches(node))
                    .orElse(true)) {
                throw new PlanFailedException(
                        "pv \"%s\" node affinity doesn't match node \"%s\""
                                        .formatted(volume.get().name(), node.name())
                                + ": no matching NodeSelectorTerms");
            }
        }
        return done;
    }

    /// Fails if the request for a claim was withdrawn. A provisioner that can't serve the selected
    /// node removes that annotation.
    private void requireUnderWay(VolumePlan plan, KubeObject claim) throws PlanFailedException {
        String volume = plan.existing().get(claim.key());
        if (volume != null) {
            if (!volume(volume).asVolume().claimUid().equals(claim.uid())) {
                throw new PlanFailedException("ClaimRef got reset for pv \"%s\"".formatted(volume));
            }
        } else if (!claim.annotation(ClaimView.SELECTED_NODE).orElse("").equals(plan.node())) {
            throw new PlanFailedException(
                    "provisioning failed for PVC \"%s\"".formatted(claim.name()));
        }
    }

    private KubeObject claim(NamespacedName key) throws PlanFailedException {
        return storage.claims()
                .get(key)
                .orElseThrow(() -> gone("persistentvolumeclaim", key.name()));
    }

    private KubeObject volume(String name) throws PlanFailedException {
        return storage.volumes().get("", name).orElseThrow(() -> gone("persistentvolume", name));
    }

    private static PlanFailedException gone(String resource, String name) {
        return new PlanFailedException("%s \"%s\" not found".formatted(resource, name));
    }

    private static void setClaim(ObjectNode volume, KubeObject claim) {
        if (!volume.path("spec").has("claimRef")) {
            annotate(volume, StorageView.BOUND_BY_CONTROLLER, "yes");
        }
        volume.withObjectProperty("spec").set("claimRef", claim.objectReference());
    }

    private static void annotate(ObjectNode object, String key, String value) {
        object.withObject("/metadata/annotations").put(key, value);
    }
}
