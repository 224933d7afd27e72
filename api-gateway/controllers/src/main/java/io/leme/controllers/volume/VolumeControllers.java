package io.leme.controllers.volume;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.controllers.informer.InformerEvent;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;

/// Registers the controllers of volumes and claims.
public final class VolumeControllers {
    private VolumeControllers() {}

    /// Binds claims to volumes, and reclaims the volumes of deleted claims.
    ///
    /// @param hasFiles whether released NFS and host path volumes may hold files, which the
    ///   controllers can't erase. Simulated pods write none.
    public static void registerBinder(ControllerContext context, boolean hasFiles) {
        new ClaimBinder(context).watch();
        new VolumeReclaimer(context, hasFiles).watch();
    }

    /// Tells a claim that has grown that it waits for the resizer of its driver.
    public static void registerExpander(ControllerContext context) {
        EventRecorder events =
                context.events(context.clientOf("expand-controller"), "volume_expand");
        context.listen(
                context.informer(ApiKind.VOLUME_CLAIM),
                change -> {
                    if (change instanceof InformerEvent.Updated(KubeObject before, KubeObject claim)
                            && claim.asClaim().bytes().compareTo(before.asClaim().bytes()) > 0) {
                        events.normal(
                                claim,
                                "ExternalExpanding",
                                "waiting for an external controller to expand this PVC");
                    }
                });
    }
}
