package io.leme.controllers.autoscaling;

import io.leme.controllers.informer.ControllerContext;
import io.leme.controllers.informer.EventRecorder;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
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
    private final Instant timeOfDay;
    private final MonotonicTime now;
    private final AutoscalerStatus status;
    private final MetricSource values;
    private final ZeroScaling zero;
    private boolean rescaled;

    AutoscalerEvaluation(
            ApiClient client,
            EventRecorder events,
            KubeObject autoscaler,
            MetricSource values,
            ControllerContext context) {
        this.values = values;
        this.zero = ZeroScaling.of(context.gateway().features());
        this.client = client;
        this.events = events;
        this.autoscaler = autoscaler;
        this.timeOfDay = context.now();
        this.now = context.monotonic();
        this.status = new AutoscalerStatus(autoscaler, timeOfDay);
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
    Optional<MonotonicTime> scale(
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
        } else if (hasOwnPods(target, autoscalers)) {
            Optional<ScaleDecision> recommendation = fromMetrics(target, pods, behavior);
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
            client.reread(autoscaler)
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
    private Optional<MonotonicTime> approach(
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
                    "pods by selector %s are controlled by multiple HPAs: [%s]"
                            .formatted(target.selectorText(), names));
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
    private Optional<ScaleDecision> fromMetrics(
            ScaleTarget target, List<KubeObject> pods, ScalingBehavior behavior) {
        var usage =
                new TargetUsage(() ->
                        values.usage(autoscaler.namespace(), target.selector().orElseThrow()));
        var metrics =
                new MetricProposals(
                        usage, values, client, autoscaler, pods, target, behavior, timeOfDay);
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
                new ScaleDecision(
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

    /// A size for the target of an autoscaler.
    ///
    /// @param reason for the event `SuccessfulRescale`
    record ScaleDecision(int replicas, String reason) {}
}
