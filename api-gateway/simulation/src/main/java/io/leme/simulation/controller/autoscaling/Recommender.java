package io.leme.simulation.controller.autoscaling;

import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.simulation.informer.EventRecorder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the size that the metrics of an autoscaler ask for, and reports in events and in the
/// condition ScalingActive why there is none.
record Recommender(
        ApiClient client,
        EventRecorder events,
        KubeObject autoscaler,
        AutoscalerStatus status,
        MetricValues values,
        Instant now) {
    /// @param autoscalers all that select one of the pods
    Optional<ScaleDecision> recommend(
            ScaleTarget target,
            List<KubeObject> pods,
            List<NamespacedName> autoscalers,
            ScalingBehavior behavior) {
        return hasOwnPods(target, autoscalers)
                ? fromMetrics(target, pods, behavior)
                : Optional.empty();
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
                new TargetUsage(client, autoscaler.namespace(), target.selector().orElseThrow());
        var metrics = new MetricProposals(usage, values, pods, target, behavior, now);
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
}
