package io.leme.controllers.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.controllers.informer.InformerEvent;
import io.leme.controllers.informer.ObjectController;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.workqueue.IndependentSteps;
import java.util.List;
import java.util.Optional;

/// Creates a claim for each generic ephemeral volume of a pod. The pod owns it, so the garbage
/// collector deletes it with the pod.
public final class EphemeralClaimController extends ObjectController {
    private static final int WORKERS = 2;

    private final Informer claims;

    private EphemeralClaimController(ControllerContext context) {
        super(context, ApiKind.POD, WORKERS, "ephemeral-volume-controller", "ephemeral_volume");
        this.claims = context.informer(ApiKind.VOLUME_CLAIM);
    }

    public static void register(ControllerContext context) {
        new EphemeralClaimController(context).watch();
    }

    private void watch() {
        controller.watch(
                objects,
                change ->
                        change instanceof InformerEvent.Added(KubeObject pod)
                                && !ephemeral(pod).isEmpty());
        context.listen(
                claims,
                change -> {
                    if (change instanceof InformerEvent.Deleted(KubeObject claim)) {
                        controller.enqueueAll(
                                objects.indexed(VolumeBindings.PODS_BY_CLAIM, claim.key().path()));
                    }
                });
    }

    private static List<JsonNode> ephemeral(KubeObject pod) {
        return pod.asPod().volumes().valueStream().filter(v -> v.hasNonNull("ephemeral")).toList();
    }

    @Override
    protected void sync(KubeObject pod) {
        if (!pod.isTerminating()) {
            var steps = new IndependentSteps();
            steps.runEach(ephemeral(pod), volume -> ensureClaim(pod, volume));
            steps.finish();
        }
    }

    private void ensureClaim(KubeObject pod, JsonNode volume) {
        String name = pod.asPod().claimName(volume).orElseThrow();
        Optional<KubeObject> existing = claims.get(pod.namespace(), name);
        if (existing.isEmpty()) {
            try {
                client.create(ApiKind.VOLUME_CLAIM, newClaim(pod, name, volume));
            } catch (ApiException refused) {
                report(pod, volume, "create PVC " + name + ": " + refused.getMessage());
                throw refused;
            }
        } else if (!existing.get().isControlledBy(pod)) {
            report(
                    pod,
                    volume,
                    "PVC %s was not created for pod %s (pod is not owner)"
                            .formatted(existing.get().key(), pod.key()));
        }
    }

    private void report(KubeObject pod, JsonNode volume, String problem) {
        events.warning(
                pod,
                "FailedBinding",
                "ephemeral volume " + volume.path("name").asText("") + ": " + problem);
    }

    private static ObjectNode newClaim(KubeObject pod, String name, JsonNode volume) {
        JsonNode template = volume.at("/ephemeral/volumeClaimTemplate");
        ObjectNode claim =
                ApiKind.VOLUME_CLAIM.newObject(
                        pod.namespace(), name, template, "labels", "annotations");
        return pod.reference().control(claim);
    }
}
