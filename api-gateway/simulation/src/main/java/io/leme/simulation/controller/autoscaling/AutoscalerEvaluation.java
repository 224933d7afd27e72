package io.leme.simulation.controller.autoscaling;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.simulation.informer.EventRecorder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// One evaluation of an autoscaler: decides the size of its target, sets it, and reports why.
final class AutoscalerEvaluation {
    private final ApiClient client;
    private final EventRecorder events;
    private final KubeObject autoscaler;
    private final Instant now;
    private final AutoscalerStatus status;
    private final MetricValues values;
    private final ZeroScaling zero;
    private boolean rescaled;

    AutoscalerEvaluation(
            ApiClient client,
            EventRecorder events,
            KubeObject autoscaler,
            MetricValues values,
            ZeroScaling zero,
            Instant now) {
        this.values = values;
        this.zero = zero;
        this.client = client;
        this.events = events;
        this.autoscaler = autoscaler;
        this.now = now;
        this.status = new AutoscalerStatus(autoscaler, now);
    }

    /// Empty after a failure, which is reported.
    Optional<ScaleTarget> readTarget() {
        try {
            ScaleTarget target = ScaleTarget.read(client, autoscaler);
            status.ableToScale(
                    true,
                    "SucceededGetScale",
                    "the HPA controller was able to get the target's current scale");
            return Optional.of(target);
        } catch (ApiException failure) {
            String message = failure.status().message();
            events.warning(autoscaler, "FailedGetScale", message);
            status.ableToScale(
                    false,
                    "FailedGetScale",
                    "the HPA controller was unable to get the target's current scale: " + message);
            return Optional.empty();
        }
    }

    /// @param autoscalers all that select one of the pods
    /// @return when a window or a policy period ends, if the size is not the recommended one
    Optional<Instant> scale(
            ScaleTarget target,
            List<KubeObject> pods,
            List<NamespacedName> autoscalers,
            ScalingHistory history) {
        int current = target.replicas();
        ScalingBehavior behavior = ScalingBehavior.of(autoscaler.spec());
        status.observed(current);
        if (current == 0 && !zero.resumes(autoscaler)) {
            status.active(
                    false,
                    "ScalingDisabled",
                    "scaling is disabled since the replica count of the target is zero");
            status.desired(0);
        } else if (current != 0 && !behavior.allows(current)) {
            apply(target, nearestBound(current, behavior), history);
        } else {
            Optional<ScaleDecision> recommendation =
                    new Recommender(client, events, autoscaler, status, values, now)
                            .recommend(target, pods, autoscalers, behavior);
            if (recommendation.isPresent()) {
                return approach(recommendation.get(), target, behavior, history);
            }
        }
        history.withdraw(now);
        return Optional.empty();
    }

    /// After a rescaling the status is written even if the autoscaler has changed meanwhile,
    /// because a target at zero would never start again without its condition.
    void writeStatus() {
        try {
            client.updateStatus(autoscaler, status.toJson());
        } catch (ApiException refused) {
            if (!rescaled || !refused.is(StatusReason.CONFLICT)) {
                throw refused;
            }
            client.find(autoscaler.kind(), autoscaler.key())
                    .filter(found -> found.uid().equals(autoscaler.uid()))
                    .ifPresent(found -> client.updateStatus(found, status.toJson()));
        }
    }

    private static ScaleDecision nearestBound(int current, ScalingBehavior behavior) {
        return current > behavior.maxReplicas()
                ? new ScaleDecision(
                        behavior.maxReplicas(), "Current number of replicas above Spec.MaxReplicas")
                : new ScaleDecision(
                        behavior.minReplicas(),
                        "Current number of replicas below Spec.MinReplicas");
    }

    /// Scales towards the recommendation as far as the behavior allows now.
    private Optional<Instant> approach(
            ScaleDecision recommendation,
            ScaleTarget target,
            ScalingBehavior behavior,
            ScalingHistory history) {
        int current = target.replicas();
        history.recommend(recommendation.replicas(), now);
        int stabilized = behavior.stabilize(current, history, now);
        ScalingBehavior.Limited limited = behavior.limit(current, stabilized, history, now);
        status.stabilized(recommendation.replicas(), stabilized);
        status.limited(limited.by());
        boolean belowMinimum =
                current == 0
                        && Math.min(limited.replicas(), recommendation.replicas())
                                < behavior.minReplicas();
        apply(
                target,
                belowMinimum
                        ? nearestBound(current, behavior)
                        : new ScaleDecision(limited.replicas(), recommendation.reason()),
                history);
        return limited.replicas() == recommendation.replicas()
                ? Optional.empty()
                : behavior.nextChange(history, now);
    }

    private void apply(ScaleTarget target, ScaleDecision decision, ScalingHistory history) {
        if (decision.replicas() == target.replicas()) {
            status.desired(decision.replicas());
            return;
        }
        String summary = "New size: " + decision.replicas() + "; reason: " + decision.reason();
        try {
            target.resize(client, decision.replicas());
        } catch (ApiException refused) {
            if (refused.is(StatusReason.CONFLICT)) {
                throw refused;
            }
            String message = refused.status().message();
            events.warning(autoscaler, "FailedRescale", summary + "; error: " + message);
            status.ableToScale(
                    false,
                    "FailedUpdateScale",
                    "the HPA controller was unable to update the target scale: " + message);
            return;
        }
        history.rescaled(decision.replicas() - target.replicas(), now);
        events.normal(autoscaler, "SuccessfulRescale", summary);
        status.rescaled(decision.replicas());
        status.scaledToZero(zero, decision.replicas() == 0);
        rescaled = true;
    }
}
