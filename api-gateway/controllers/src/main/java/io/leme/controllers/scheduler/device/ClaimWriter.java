package io.leme.controllers.scheduler.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.Informer;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.placement.DeviceClaims;
import java.util.Optional;

/// Writes the decisions of the scheduler into claims.
record ClaimWriter(ControllerContext context, ApiClient client, Informer claims) {
    private static final int MAX_ATTEMPTS = 5;

    /// @throws ApiException if a write fails, or a claim is no longer as the plan expects it
    void write(DevicePlan plan) {
        for (DevicePlan.Step step : plan.steps()) {
            if (step instanceof DevicePlan.Create create) {
                create(create, plan.pod());
            } else {
                KubeObject claim = claims.get(step.claim().key()).orElse(step.claim());
                retrying(claim, step.claim().uid(), step, plan.pod());
            }
        }
    }

    private void create(DevicePlan.Create step, KubeObject pod) {
        ObjectNode wanted = step.claim().copy();
        ObjectMeta.of(wanted).writable().remove("name");
        KubeObject claim = client.create(DeviceClaims.CLAIM, wanted);
        // The pod names the claim first, so that the claim is released whenever the pod ends.
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.putObject("status")
                .putObject("extendedResourceClaimStatus")
                .put("resourceClaimName", claim.name())
                .set("requestMappings", step.mappings());
        client.patch(pod, "status", patch);
        retrying(claim, claim.uid(), step, pod);
    }

    private void retrying(KubeObject known, String uid, DevicePlan.Step step, KubeObject pod) {
        Optional<KubeObject> claim = Optional.of(known);
        for (int attempt = 1; ; attempt++) {
            try {
                reserve(
                        claim.filter(each -> each.uid().equals(uid) && !each.isTerminating())
                                .orElseThrow(() -> changed(known, "deleted")),
                        step,
                        pod);
                return;
            } catch (ApiException refused) {
                if (attempt == MAX_ATTEMPTS || !refused.is(StatusReason.CONFLICT)) {
                    throw refused;
                }
                claim = client.find(DeviceClaims.CLAIM, known.key());
            }
        }
    }

    private void reserve(KubeObject claim, DevicePlan.Step step, KubeObject pod) {
        if (step instanceof DevicePlan.Reserve) {
            JsonNode present = claim.status().path("allocation");
            if (!DeviceClaims.isAllocated(claim)
                    || !present.path("nodeSelector")
                            .equals(step.allocation().path("nodeSelector"))) {
                throw changed(claim, "deallocated elsewhere");
            }
            if (!DeviceClaims.isReservedFor(claim, pod)) {
                client.updateStatus(claim, DeviceClaims.reservedFor(claim, pod));
            }
            return;
        }
        if (DeviceClaims.isAllocated(claim)) {
            throw changed(claim, "allocated elsewhere");
        }
        ObjectNode allocation = step.allocation().deepCopy();
        if (context.gateway().features().enabled(FeatureGate.DRA_DEVICE_BINDING_CONDITIONS)) {
            allocation.put("allocationTimestamp", KubernetesTime.seconds(context.now()));
        }
        KubeObject kept = DeviceClaims.protect(client, claim, true);
        client.updateStatus(
                kept, DeviceClaims.reservedFor(kept, pod).set("allocation", allocation));
    }

    private static ApiException changed(KubeObject claim, String how) {
        return ApiErrors.badRequest("claim " + claim.key() + " got " + how + " in the meantime");
    }

    /// Does nothing if the claim has changed since the scheduler saw it, because that change lets
    /// its pod try again.
    void giveUp(KubeObject claim) {
        try {
            if (ExtendedResources.isClaimOfScheduler(claim)) {
                client.delete(DeviceClaims.protect(client, claim, false));
            } else {
                client.updateStatus(claim, DeviceClaims.deallocated(claim));
            }
        } catch (ApiException refused) {
            refused.throwUnless(StatusReason.CONFLICT, StatusReason.NOT_FOUND);
        }
    }
}
