package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.controllers.informer.StatusEdits;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.KubernetesTime;
import io.leme.machinery.view.Condition;
import java.time.Instant;
import java.util.List;

/// Builds the status of an autoscaler during an evaluation. What the evaluation does not reach
/// stays as it was.
final class AutoscalerStatus {
    private final ObjectNode status;
    private final Instant now;

    AutoscalerStatus(KubeObject autoscaler, Instant now) {
        this.status = autoscaler.copyOfStatus();
        this.now = now;
        // Autoscalers have a generation from Kubernetes 1.37 on.
        StatusEdits.putObservedGeneration(autoscaler, status);
    }

    ObjectNode toJson() {
        return status;
    }

    /// Notes the size of the target, and drops the metrics of the last evaluation.
    void observed(int replicas) {
        StatusEdits.putCount(status, "currentReplicas", replicas);
        status.putNull("currentMetrics");
    }

    /// A metric that has failed keeps its place with an empty entry, as in Kubernetes.
    void metrics(List<MetricOutcome> outcomes) {
        ArrayNode all = status.putArray("currentMetrics");
        for (MetricOutcome outcome : outcomes) {
            all.add(
                    switch (outcome) {
                        case MetricOutcome.Proposal proposal -> proposal.status();
                        case MetricOutcome.Failure _ -> all.objectNode().put("type", "");
                    });
        }
    }

    void desired(int replicas) {
        status.put("desiredReplicas", replicas);
    }

    void scaledToZero(ZeroScaling rule, boolean zero) {
        if (rule != ZeroScaling.BY_CONDITION) {
            Condition.remove(status, ZeroScaling.CONDITION);
        } else if (zero) {
            set(
                    ZeroScaling.CONDITION,
                    true,
                    "ScaledToZero",
                    "the HPA controller scaled the workload to zero");
        } else {
            set(
                    ZeroScaling.CONDITION,
                    false,
                    "NotScaledToZero",
                    "the HPA controller did not scale the workload to zero");
        }
    }

    void rescaled(int replicas) {
        desired(replicas);
        status.put("lastScaleTime", KubernetesTime.seconds(now));
        ableToScale(
                true,
                "SucceededRescale",
                "the HPA controller was able to update the target scale to " + replicas);
    }

    void stabilized(int recommended, int stabilized) {
        if (stabilized > recommended) {
            ableToScale(
                    true,
                    "ScaleDownStabilized",
                    "recent recommendations were higher than current one,"
                            + " applying the highest recent recommendation");
        } else if (stabilized < recommended) {
            ableToScale(
                    true,
                    "ScaleUpStabilized",
                    "recent recommendations were lower than current one,"
                            + " applying the lowest recent recommendation");
        } else {
            ableToScale(true, "ReadyForNewScale", "recommended size matches current size");
        }
    }

    void limited(ScalingLimit limit) {
        set("ScalingLimited", limit != ScalingLimit.NONE, limit.reason(), limit.message());
    }

    void ableToScale(boolean holds, String reason, String message) {
        set("AbleToScale", holds, reason, message);
    }

    void active(boolean holds, String reason, String message) {
        set("ScalingActive", holds, reason, message);
    }

    private void set(String type, boolean holds, String reason, String message) {
        Condition.set(status, Condition.of(type, holds, reason, message), now);
    }
}
