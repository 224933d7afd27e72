package io.leme.gateway.controller.autoscaling;

import io.leme.gateway.apiclient.ApiClient;
import io.leme.gateway.apiclient.KubeObject;
import io.leme.gateway.informer.EventRecorder;
import io.leme.gateway.meta.NamespacedName;
import io.leme.gateway.meta.status.ApiException;
import io.leme.gateway.meta.status.StatusReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// One evaluation of an autoscaler: decides the size of its target, sets it, and reports why.
final class AutoscalerEvaluation {
    private final ApiClient client;
    private final EventRecorder events;
    private final KubeObject autoscaler;
    private final Instant now;
    private final AutoscalerStatus status;
    private boolean heldBack;

    /// @param reason for the event, if the size is another than the present one
    private record Decision(int replicas, String reason) {}

    AutoscalerEvaluation(
            ApiClient client, EventRecorder events, KubeObject autoscaler, Instant now) {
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
        if (current == 0) {
            status.active(
                    false,
                    "ScalingDisabled",
                    "scaling is disabled since the replica count of the target is zero");
            status.desired(0);
            history.recommend(0, now);
        } else if (current > behavior.maxReplicas()) {
            apply(
                    target,
                    new Decision(
                            behavior.maxReplicas(),
                            "Current number of replicas above Spec.MaxReplicas"),
                    history);
        } else if (current < behavior.minReplicas()) {
            apply(
                    target,
                    new Decision(
                            behavior.minReplicas(),
                            "Current number of replicas below Spec.MinReplicas"),
                    history);
        } else if (hasOwnPods(target, autoscalers)) {
            recommend(target, pods, behavior)
                    .map(recommendation -> moderate(recommendation, current, behavior, history))
                    .ifPresent(decision -> apply(target, decision, history));
        }
        return heldBack ? behavior.nextChange(history, now) : Optional.empty();
    }

    void writeStatus() {
        client.updateStatus(autoscaler, status.toJson());
    }

    private boolean hasOwnPods(ScaleTarget target, List<NamespacedName> autoscalers) {
        if (target.selectorText().isEmpty()) {
            events.warning(autoscaler, "SelectorRequired", "selector is required");
            status.active(false, "InvalidSelector", "the HPA target's scale is missing a selector");
        } else if (target.selector().isEmpty()) {
            refuseSelector(
                    "InvalidSelector",
                    "couldn't convert selector into a corresponding internal selector object: "
                            + target.selectorText());
        } else if (autoscalers.size() > 1) {
            String names =
                    autoscalers.stream().map(NamespacedName::path).collect(Collectors.joining(" "));
            refuseSelector(
                    "AmbiguousSelector",
                    "pods by selector "
                            + target.selectorText()
                            + " are controlled by multiple HPAs: ["
                            + names
                            + "]");
        } else {
            return true;
        }
        return false;
    }

    private void refuseSelector(String reason, String message) {
        events.warning(autoscaler, reason, message);
        status.active(false, reason, message);
    }

    /// While a metric fails, the others may only scale up, because the failing one might be high.
    private Optional<Decision> recommend(
            ScaleTarget target, List<KubeObject> pods, ScalingBehavior behavior) {
        var usage = new PodUsage(client, autoscaler.namespace(), target.selector().orElseThrow());
        var metrics = new MetricProposals(usage, pods, target.replicas(), behavior, now);
        List<MetricOutcome> outcomes =
                autoscaler.spec().path("metrics").valueStream().map(metrics::of).toList();
        status.metrics(outcomes);
        List<MetricOutcome.Failure> failures = new ArrayList<>();
        List<MetricOutcome.Proposal> proposals = new ArrayList<>();
        for (MetricOutcome outcome : outcomes) {
            switch (outcome) {
                case MetricOutcome.Failure failure -> failures.add(failure);
                case MetricOutcome.Proposal proposal -> proposals.add(proposal);
            }
        }
        failures.forEach(
                failure -> events.warning(autoscaler, failure.reason(), failure.message()));
        Optional<MetricOutcome.Proposal> highest =
                proposals.stream()
                        .max(Comparator.comparingInt(MetricOutcome.Proposal::replicas))
                        .filter(best -> failures.isEmpty() || best.replicas() >= target.replicas());
        if (highest.isEmpty()) {
            reportFailure(failures.getFirst(), failures.size(), outcomes.size());
            return Optional.empty();
        }
        MetricOutcome.Proposal best = highest.get();
        status.active(
                true,
                "ValidMetricFound",
                "the HPA was able to successfully calculate a replica count from " + best.metric());
        boolean below = best.replicas() < target.replicas();
        return Optional.of(
                new Decision(
                        best.replicas(),
                        below ? "All metrics below target" : best.metric() + " above target"));
    }

    private void reportFailure(MetricOutcome.Failure first, int failed, int all) {
        status.active(
                false,
                first.reason(),
                "the HPA was unable to compute the replica count: " + first.message());
        events.warning(
                autoscaler,
                "FailedComputeMetricsReplicas",
                "invalid metrics (%d invalid out of %d), first error is: failed to get %s: %s"
                        .formatted(failed, all, first.subject(), first.message()));
    }

    private Decision moderate(
            Decision recommendation,
            int current,
            ScalingBehavior behavior,
            ScalingHistory history) {
        history.recommend(recommendation.replicas(), now);
        int stabilized = behavior.stabilize(current, history, now);
        ScalingBehavior.Limited limited = behavior.limit(current, stabilized, history, now);
        status.stabilized(recommendation.replicas(), stabilized);
        status.limited(limited.by());
        heldBack = limited.replicas() != recommendation.replicas();
        return new Decision(limited.replicas(), recommendation.reason());
    }

    private void apply(ScaleTarget target, Decision decision, ScalingHistory history) {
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
    }
}
