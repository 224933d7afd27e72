package io.leme.controllers.scheduler.volume;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.placement.ResourceVector;
import io.leme.machinery.view.ClaimView;
import java.util.Optional;

/// The informers of all kinds that decide where a volume can be used.
public record StorageObjects(
        Informer claims,
        Informer volumes,
        Informer classes,
        Informer csiNodes,
        Informer csiDrivers,
        Informer capacities,
        Informer attachments) {
    private static final String GROUP = "storage.k8s.io";

    public static StorageObjects of(ControllerContext context) {
        return new StorageObjects(
                context.informer(ApiKind.VOLUME_CLAIM),
                context.informer(ApiKind.VOLUME),
                context.informer(ApiKind.STORAGE_CLASS),
                context.informer(ApiKind.v1(GROUP, "CSINode", "csinodes")),
                context.informer(ApiKind.CSI_DRIVER),
                context.informer(ApiKind.v1(GROUP, "CSIStorageCapacity", "csistoragecapacities")),
                context.informer(ApiKind.v1(GROUP, "VolumeAttachment", "volumeattachments")));
    }

    Optional<KubeObject> classOf(KubeObject claim) {
        return classes.get("", claim.asClaim().className());
    }

    Optional<KubeObject> volumeOf(KubeObject claim) {
        return volumes.get("", claim.asClaim().volumeName());
    }

    /// Whether the volume binder has finished with the claim.
    static boolean isBound(KubeObject claim) {
        return !claim.asClaim().volumeName().isEmpty()
                && claim.annotation(ClaimView.BIND_COMPLETED).isPresent();
    }

    static long bytes(JsonNode quantity) {
        return ResourceVector.amount("storage", quantity);
    }
}
