package io.leme.controllers.device;

import io.leme.controllers.informer.Controller;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.DeviceClaims;
import org.jspecify.annotations.Nullable;

/// Creates and releases the claims of pods. The classes for that are loaded when the first pod or
/// claim needs them.
///
/// Threads: any.
public final class ResourceClaimController {
    private static final int WORKERS = 2;

    private final ControllerContext context;
    private final Informer claims;
    private final Controller ofPods;
    private final Controller ofClaims;
    private @Nullable Syncs syncs;

    private record Syncs(PodClaimSync pods, ClaimRelease release) {}

    private ResourceClaimController(ControllerContext context) {
        this.context = context;
        this.claims = context.informer(DeviceClaims.CLAIM);
        this.ofPods =
                context.controller("pod-resource-claims", WORKERS, key -> syncs().pods().sync(key));
        this.ofClaims = context.controller("resource-claim", WORKERS, this::syncClaim);
    }

    public static void register(ControllerContext context) {
        if (context.clientOf(PodClaimSync.ACCOUNT).discover(DeviceClaims.CLAIM).isPresent()) {
            var controllers = new ResourceClaimController(context);
            context.listen(context.informer(ApiKind.POD), controllers::podChanged);
            context.listen(controllers.claims, controllers::claimChanged);
        }
    }

    private void podChanged(InformerEvent change) {
        KubeObject pod = change.object();
        boolean extended = pod.status().has("extendedResourceClaimStatus");
        if (pod.spec().has("resourceClaims") || extended) {
            ofPods.enqueue(pod.key());
            DeviceClaims.of(pod).forEach(ofClaims::enqueue);
        }
    }

    private void claimChanged(InformerEvent change) {
        NamespacedName key = change.object().key();
        ofClaims.enqueue(key);
        ofPods.enqueueAll(
                context.informer(ApiKind.POD).indexed(PodClaimSync.PODS_BY_CLAIM, key.path()));
    }

    private void syncClaim(NamespacedName key) {
        claims.get(key).ifPresent(claim -> syncs().release().sync(claim));
    }

    private synchronized Syncs syncs() {
        if (syncs == null) {
            syncs = new Syncs(new PodClaimSync(context, ofPods), new ClaimRelease(context));
        }
        return syncs;
    }
}
