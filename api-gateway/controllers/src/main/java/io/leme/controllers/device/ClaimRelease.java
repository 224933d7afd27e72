package io.leme.controllers.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.DeviceClaims;
import java.util.List;
import java.util.function.Predicate;

/// Removes the pods that have ended from the consumers of a claim. After the last, the claim loses
/// its devices and its finalizer, and is deleted if it was made for that pod.
///
/// Threads: any.
final class ClaimRelease {
    private final ApiClient client;
    private final Informer pods;

    ClaimRelease(ControllerContext context) {
        this.client = context.clientOf(PodClaimSync.ACCOUNT);
        this.pods = context.informer(ApiKind.POD);
    }

    void sync(KubeObject claim) {
        List<JsonNode> remaining =
                DeviceClaims.consumers(claim)
                        .valueStream()
                        .filter(each -> !hasLeft(claim, each))
                        .toList();
        boolean released = remaining.size() < DeviceClaims.consumers(claim).size();
        // An allocation without the finalizer is not the scheduler's, and stays.
        boolean ours = claim.meta().finalizers().contains(DeviceClaims.FINALIZER);
        if (remaining.isEmpty() && ours && (released || claim.isTerminating())) {
            KubeObject free =
                    DeviceClaims.isAllocated(claim)
                            ? client.updateStatus(claim, DeviceClaims.deallocated(claim))
                            : claim;
            DeviceClaims.protect(client, free, false);
        } else if (released) {
            ObjectNode status = claim.copyOfStatus();
            status.putArray("reservedFor").addAll(remaining);
            client.updateStatus(claim, status);
        }
        if (remaining.isEmpty() && !claim.isTerminating() && hasOwnerEnded(claim)) {
            client.delete(claim);
        }
    }

    /// A pod that the informer does not show may be newer than the informer.
    private boolean hasLeft(KubeObject claim, JsonNode consumer) {
        if (!consumer.path("apiGroup").asText().isEmpty()
                || !consumer.path("resource").asText().equals(ApiKind.POD.resource())) {
            return false;
        }
        var key = new NamespacedName(claim.namespace(), consumer.path("name").asText());
        Predicate<KubeObject> same = pod -> pod.uid().equals(consumer.path("uid").asText());
        return pods.get(key)
                .filter(same)
                .or(() -> client.find(ApiKind.POD, key).filter(same))
                .map(ClaimRelease::hasEnded)
                .orElse(true);
    }

    /// The claims of a pod that is gone are left to the garbage collector.
    private boolean hasOwnerEnded(KubeObject claim) {
        return pods.ownerOf(claim)
                .filter(pod -> claim.isControlledBy(pod) && hasEnded(pod))
                .isPresent();
    }

    private static boolean hasEnded(KubeObject pod) {
        return pod.asPod().isTerminal() || (pod.isTerminating() && !pod.asPod().isScheduled());
    }
}
