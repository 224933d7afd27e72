package io.leme.controllers.volume;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.controllers.informer.ObjectIndex;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.view.ClaimPhase;
import io.leme.machinery.view.ClaimView;
import io.leme.machinery.view.StorageView;
import io.leme.machinery.view.VolumePhase;
import java.util.List;
import java.util.Optional;

/// Binds each claim to a volume, and notices when it loses it.
final class ClaimBinder extends ObjectController {
    private static final int WORKERS = 4;

    /// The size of a file system that has yet to be grown to that of its volume.
    private static final String PRE_RESIZE_CAPACITY =
            "volume.alpha.kubernetes.io/pre-resize-capacity";

    /// The volumes that any claim may take, by class.
    private static final ObjectIndex FREE =
            ObjectIndex.where(ClaimBinder::isFree, volume -> volume.asVolume().className());

    /// The claims that refer to no volume, by class.
    private static final ObjectIndex WAITING =
            ObjectIndex.where(
                    claim -> claim.asClaim().volumeName().isEmpty(),
                    claim -> claim.asClaim().className());

    private final Informer volumes;
    private final ProvisioningRequests provisioning;

    ClaimBinder(ControllerContext context) {
        super(
                context,
                ApiKind.VOLUME_CLAIM,
                WORKERS,
                VolumeBindings.ACCOUNT,
                VolumeBindings.EVENT_SOURCE);
        this.volumes = context.informer(ApiKind.VOLUME);
        Informer classes = context.informer(ApiKind.STORAGE_CLASS);
        this.provisioning =
                new ProvisioningRequests(client, events, classes, context.informer(ApiKind.POD));
    }

    void watch() {
        controller.watch(objects);
        context.listen(volumes, this::onVolume);
        context.listen(
                provisioning.classes(),
                change -> {
                    enqueue(WAITING, change.object().name());
                    enqueue(WAITING, "");
                });
    }

    private void onVolume(InformerEvent change) {
        KubeObject volume = change.object();
        volume.asVolume().claim().ifPresent(controller::enqueue);
        enqueue(VolumeBindings.CLAIMS_BY_VOLUME, volume.name());
        String className = volume.asVolume().className();
        if (isFree(volume) && !provisioning.waitsForConsumer(className)) {
            enqueue(WAITING, className);
        }
    }

    private void enqueue(ObjectIndex index, String value) {
        controller.enqueueAll(objects.indexed(index, value));
    }

    private static boolean isFree(KubeObject volume) {
        return !volume.spec().has("claimRef") && volume.asVolume().is(VolumePhase.AVAILABLE);
    }

    @Override
    protected void sync(KubeObject claim) {
        if (claim.annotation(ClaimView.BIND_COMPLETED).isPresent()) {
            keepBound(claim);
        } else if (!claim.asClaim().is(ClaimPhase.PENDING)) {
            setUnbound(claim, ClaimPhase.PENDING);
        } else if (claim.asClaim().volumeName().isEmpty()) {
            bindToBest(claim);
        } else {
            volumes.get("", claim.asClaim().volumeName())
                    .ifPresent(volume -> bindToNamed(claim, volume));
        }
    }

    /// If the class waits for a consumer, the scheduler chooses among the free volumes, and
    /// reserves one.
    private void bindToBest(KubeObject claim) {
        String className = claim.asClaim().className();
        Optional<KubeObject> best =
                VolumeMatch.bestReserved(
                        claim,
                        volumes.indexed(VolumeBindings.VOLUMES_BY_CLAIM, claim.key().path()));
        if (best.isEmpty() && !provisioning.waitsForConsumer(className)) {
            best = VolumeMatch.bestFree(claim, volumes.indexed(FREE, className));
        }
        best.ifPresentOrElse(volume -> bind(volume, claim), () -> provisioning.request(claim));
    }

    private void bindToNamed(KubeObject claim, KubeObject volume) {
        Optional<String> mismatch = VolumeMatch.mismatch(volume, claim);
        if (volume.asVolume().refersTo(claim.key(), claim.uid())) {
            bind(volume, claim);
        } else if (volume.spec().has("claimRef")) {
            events.warning(
                    claim,
                    "FailedBinding",
                    "volume \"%s\" already bound to a different claim.".formatted(volume.name()));
        } else if (mismatch.isPresent()) {
            events.warning(
                    claim,
                    "VolumeMismatch",
                    "Cannot bind to requested volume \"%s\": %s"
                            .formatted(volume.name(), mismatch.get()));
        } else {
            bind(volume, claim);
        }
    }

    private void keepBound(KubeObject claim) {
        if (claim.asClaim().volumeName().isEmpty()) {
            lose(
                    claim,
                    "ClaimLost",
                    "Bound claim has lost reference to PersistentVolume."
                            + " Data on the volume is lost!");
            return;
        }
        var name = new NamespacedName("", claim.asClaim().volumeName());
        KubeObject volume =
                volumes.get(name)
                        .filter(cached -> cached.asVolume().claimUid().equals(claim.uid()))
                        .or(() -> client.find(ApiKind.VOLUME, name))
                        .orElse(null);
        if (volume == null) {
            lose(
                    claim,
                    "ClaimLost",
                    "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
        } else if (volume.asVolume().claimUid().equals(claim.uid())) {
            bind(volume, claim);
        } else if (volume.spec().has("claimRef")) {
            lose(
                    claim,
                    "ClaimMisbound",
                    "Two claims are bound to the same volume, this one is bound incorrectly");
        } else if (client.reread(claim).isPresent()) {
            // A volume that was freed after its claim was deleted must not be bound to it again.
            bind(volume, claim);
        }
    }

    private void lose(KubeObject claim, String reason, String message) {
        if (!claim.asClaim().is(ClaimPhase.LOST)) {
            setUnbound(claim, ClaimPhase.LOST);
            events.warning(claim, reason, message);
        }
    }

    private void setUnbound(KubeObject claim, ClaimPhase phase) {
        ObjectNode status = claim.copyOfStatus().put("phase", phase.text());
        status.remove(List.of("accessModes", "capacity", "currentVolumeAttributesClassName"));
        client.updateStatus(claim, status);
    }

    /// Skips the steps that are done already, so it also completes an interrupted binding.
    private void bind(KubeObject volume, KubeObject claim) {
        KubeObject taken =
                VolumeBindings.setPhase(client, take(volume, claim), VolumePhase.BOUND, "");
        KubeObject bound =
                client.update(
                        claim,
                        changed -> {
                            ObjectNode annotations = changed.withObject("/metadata/annotations");
                            if (claim.asClaim().volumeName().isEmpty()) {
                                changed.withObjectProperty("spec").put("volumeName", volume.name());
                                annotations.put(StorageView.BOUND_BY_CONTROLLER, "yes");
                            }
                            annotations.put(ClaimView.BIND_COMPLETED, "yes");
                        });
        client.updateStatus(bound, boundStatus(bound, taken));
    }

    private KubeObject take(KubeObject volume, KubeObject claim) {
        if (volume.asVolume().claimUid().equals(claim.uid())) {
            return volume;
        }
        return client.update(
                volume,
                changed -> {
                    changed.withObjectProperty("spec").set("claimRef", claim.objectReference());
                    if (!volume.asVolume().refersTo(claim.key(), claim.uid())) {
                        changed.withObject("/metadata/annotations")
                                .put(StorageView.BOUND_BY_CONTROLLER, "yes");
                    }
                });
    }

    /// The capacity is copied only once, because from then on a resizer maintains it.
    private static ObjectNode boundStatus(KubeObject claim, KubeObject volume) {
        ObjectNode status = claim.copyOfStatus().put("phase", ClaimPhase.BOUND.text());
        status.set("accessModes", volume.spec().path("accessModes"));
        if (!claim.asClaim().is(ClaimPhase.BOUND)) {
            status.set("capacity", volume.spec().path("capacity"));
            volume.annotation(PRE_RESIZE_CAPACITY)
                    .flatMap(Quantity::canonical)
                    .ifPresent(size -> status.putObject("capacity").put("storage", size));
            if (claim.asClaim().is(ClaimPhase.PENDING)
                    && volume.spec().path("volumeAttributesClassName") instanceof TextNode name) {
                status.set("currentVolumeAttributesClassName", name);
            }
        }
        return status;
    }
}
