package io.leme.controllers.volume;

import static io.leme.controllers.volume.VolumeBindings.setPhase;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.ReclaimPolicy;
import io.leme.machinery.view.StorageView;
import io.leme.machinery.view.VolumePhase;
import io.leme.machinery.view.VolumeView;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/// Maintains the phase of volumes that are not bound, and applies the reclaim policy to those whose
/// claim is gone. A volume whose files were not erased is neither deleted nor given to another
/// claim.
final class VolumeReclaimer extends ObjectController {
    private static final int WORKERS = 2;
    private static final Duration RECHECK = Duration.ofSeconds(15);
    private static final String NOT_ERASED =
            "The built-in controllers erase no files. Erase them, then ";

    /// Names the CSI driver that has taken over an in-tree volume, and reclaims it.
    private static final String MIGRATED_TO = "pv.kubernetes.io/migrated-to";

    private final Informer claims;
    private final Informer pods;
    private final boolean hasFiles;

    VolumeReclaimer(ControllerContext context, boolean hasFiles) {
        super(
                context,
                ApiKind.VOLUME,
                WORKERS,
                VolumeBindings.ACCOUNT,
                VolumeBindings.EVENT_SOURCE);
        this.hasFiles = hasFiles;
        this.pods = context.informer(ApiKind.POD);
        this.claims = context.informer(ApiKind.VOLUME_CLAIM);
    }

    void watch() {
        controller.watch(objects);
        controller.watchRelated(
                claims,
                change ->
                        objects.indexed(
                                VolumeBindings.VOLUMES_BY_CLAIM, change.object().key().path()));
    }

    @Override
    protected void sync(KubeObject volume) {
        if (volume.asVolume().claimUid().isEmpty()) {
            setPhase(client, volume, VolumePhase.AVAILABLE, "");
        } else if (volume.asVolume()
                .claim()
                .filter(name -> !name.namespace().isEmpty())
                .isPresent()) {
            // An incomplete reference can't be looked up, so its claim is not known to be gone.
            claimOf(volume).ifPresentOrElse(claim -> check(volume, claim), () -> release(volume));
        }
    }

    private Optional<KubeObject> claimOf(KubeObject volume) {
        Predicate<KubeObject> same = claim -> volume.asVolume().refersTo(claim.key(), claim.uid());
        return volume.asVolume()
                .claim()
                .flatMap(name ->
                        claims.get(name)
                                .filter(same)
                                .or(() -> client.find(ApiKind.VOLUME_CLAIM, name).filter(same)));
    }

    /// Releases or unbinds a volume whose claim is bound to another volume.
    private void check(KubeObject volume, KubeObject claim) {
        String chosen = claim.asClaim().volumeName();
        if (chosen.isEmpty() && !VolumeMatch.sameVolumeMode(volume, claim)) {
            reportVolumeModes(volume, claim);
        }
        if (chosen.isEmpty() || chosen.equals(volume.name())) {
            return;
        }
        if (volume.annotation(VolumeView.PROVISIONED_BY).isPresent()
                && volume.asVolume().has(ReclaimPolicy.DELETE)) {
            release(volume);
        } else {
            unbind(volume);
        }
    }

    private void reportVolumeModes(KubeObject volume, KubeObject claim) {
        events.warning(
                volume,
                "VolumeMismatch",
                "Cannot bind PersistentVolume to requested PersistentVolumeClaim \""
                        + claim.name()
                        + "\" due to incompatible volumeMode.");
        events.warning(
                claim,
                "VolumeMismatch",
                "Cannot bind PersistentVolume \""
                        + volume.name()
                        + "\" to requested PersistentVolumeClaim due to incompatible volumeMode.");
    }

    /// Makes a volume available. A `claimRef` that a user has set stays, without its uid.
    private void unbind(KubeObject volume) {
        KubeObject free =
                client.update(
                        volume,
                        changed -> {
                            ObjectNode spec = changed.withObjectProperty("spec");
                            if (volume.annotation(StorageView.BOUND_BY_CONTROLLER).isPresent()) {
                                spec.remove("claimRef");
                                changed.withObject("/metadata/annotations")
                                        .remove(StorageView.BOUND_BY_CONTROLLER);
                            } else {
                                spec.withObjectProperty("claimRef").remove("uid");
                            }
                        });
        setPhase(client, free, VolumePhase.AVAILABLE, "");
    }

    private void release(KubeObject volume) {
        KubeObject released =
                volume.asVolume().is(VolumePhase.FAILED)
                        ? volume
                        : setPhase(client, volume, VolumePhase.RELEASED, "");
        if (released.isTerminating()
                || released.annotation(MIGRATED_TO)
                        .filter(driver -> !driver.isEmpty())
                        .isPresent()) {
            return;
        }
        if (released.asVolume().has(ReclaimPolicy.DELETE) && !hasExternalDeleter(released)) {
            delete(released);
        } else if (released.asVolume().has(ReclaimPolicy.RECYCLE)) {
            recycle(released);
        }
    }

    private static boolean hasExternalDeleter(KubeObject volume) {
        return volume.spec().has("csi")
                || volume.annotation(VolumeView.PROVISIONED_BY)
                        .filter(provisioner -> !provisioner.startsWith("kubernetes.io/"))
                        .isPresent();
    }

    /// Kubernetes itself deletes only host paths below `/tmp`.
    private void delete(KubeObject volume) {
        String path = volume.spec().at("/hostPath/path").asText("");
        if (path.matches(".*/tmp/.+")) {
            if (!hasFiles) {
                client.delete(volume);
            } else {
                fail(volume, "VolumeFailedDelete", NOT_ERASED + "delete the volume.");
            }
            return;
        }
        fail(
                volume,
                "VolumeFailedDelete",
                path.isEmpty()
                        ? "error getting deleter volume plugin for volume \""
                                + volume.name()
                                + "\": no deletable volume plugin matched"
                        : "host_path deleter only supports /tmp/.+ but received provided " + path);
    }

    private void recycle(KubeObject volume) {
        if (isInUse(volume)) {
            events.normal(volume, "VolumeFailedRecycle", "Volume is used by pods");
            controller.enqueueAt(volume.key(), context.monotonic().plus(RECHECK));
        } else if (!volume.spec().has("hostPath") && !volume.spec().has("nfs")) {
            fail(volume, "VolumeFailedRecycle", "No recycler plugin found for the volume!");
        } else if (!hasFiles) {
            unbind(volume);
            events.normal(volume, "VolumeRecycled", "Volume recycled");
        } else {
            events.warning(volume, "VolumeFailedRecycle", NOT_ERASED + "remove spec.claimRef.");
        }
    }

    /// A claim can be deleted by force under its pods. If its name is in use again, the pods count
    /// for the new claim.
    private boolean isInUse(KubeObject volume) {
        NamespacedName claim = volume.asVolume().claim().orElseThrow();
        return claims.get(claim).isEmpty()
                && !pods.indexed(VolumeBindings.PODS_BY_CLAIM, claim.path()).stream()
                        .allMatch(VolumeBindings::isDoneWithVolumes);
    }

    private void fail(KubeObject volume, String reason, String message) {
        if (!volume.asVolume().is(VolumePhase.FAILED)) {
            setPhase(client, volume, VolumePhase.FAILED, message);
            events.warning(volume, reason, message);
        }
    }
}
