package io.leme.simulation.controller.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/// Computes the number of replicas that each metric of an autoscaler asks for.
record MetricProposals(
        TargetUsage usage,
        MetricValues values,
        List<KubeObject> pods,
        ScaleTarget scaled,
        ScalingBehavior behavior,
        Instant now) {

    /// @param metric an entry of `spec.metrics`
    MetricOutcome of(JsonNode metric) {
        String type = metric.path("type").asText();
        return switch (type) {
            case "Resource" -> ofResource(type, "resource", metric);
            case "ContainerResource" -> ofResource(type, "containerResource", metric);
            case "Pods" -> ofPods(metric.path("pods"));
            case "Object" ->
                    new TotalProposals(values, scaled, pods, behavior)
                            .ofObject(metric.path("object"));
            default ->
                    new TotalProposals(values, scaled, pods, behavior)
                            .external(metric.path("external"));
        };
    }

    private MetricOutcome ofPods(JsonNode source) {
        String name = source.at("/metric/name").asText();
        try {
            Map<String, Long> byPod = podValues(source.path("metric"));
            TargetUsage.Samples samples =
                    TargetUsage.Samples.of(
                            pods,
                            pod ->
                                    byPod.containsKey(pod.name())
                                            ? OptionalLong.of(byPod.get(pod.name()))
                                            : OptionalLong.empty(),
                            _ -> false);
            long wanted = PodResource.millis(source.at("/target/averageValue")).orElse(1);
            return new MetricOutcome.Proposal(
                    replicas(new UsageTarget.AverageValue(wanted), samples),
                    "pods metric " + name,
                    TotalProposals.status(
                            "Pods",
                            source,
                            "averageValue",
                            UsageTarget.average(samples.measured())));
        } catch (MetricUnavailableException failure) {
            return new MetricOutcome.Failure(
                    "FailedGetPodsMetric",
                    "pods metric value",
                    String.valueOf(failure.getMessage()));
        }
    }

    private Map<String, Long> podValues(JsonNode metric) throws MetricUnavailableException {
        try {
            return values.ofPods(metric, scaled.kind(), scaled.selector().orElseThrow(), pods);
        } catch (MetricUnavailableException failure) {
            throw new MetricUnavailableException(
                    "unable to get metric "
                            + metric.path("name").asText()
                            + ": "
                            + failure.getMessage());
        }
    }

    private MetricOutcome ofResource(String type, String field, JsonNode metric) {
        JsonNode source = metric.path(field);
        var resource =
                new PodResource(source.path("name").asText(), source.path("container").asText());
        boolean wholePods = resource.container().isEmpty();
        boolean absolute = source.path("target").has("averageValue");
        try {
            TargetUsage.Samples samples = usage.of(resource, pods, now);
            UsageTarget target = UsageTarget.of(source.path("target"), resource, pods);
            ObjectNode observed = source.deepCopy();
            observed.set("current", currentValue(resource, target, samples.measured()));
            observed.remove("target");
            String utilization =
                    (wholePods ? "" : " container")
                            + " resource utilization (percentage of request)";
            return new MetricOutcome.Proposal(
                    replicas(target, samples),
                    resource.name() + (absolute ? " resource" : utilization),
                    observed.objectNode().put("type", type).set(field, observed));
        } catch (MetricUnavailableException failure) {
            return new MetricOutcome.Failure(
                    "FailedGet" + type + "Metric",
                    (wholePods
                                    ? resource.name() + " resource"
                                    : resource.container() + " container")
                            + " metric value",
                    "failed to get %s %s: %s"
                            .formatted(
                                    resource.name(),
                                    absolute ? "usage" : "utilization",
                                    failure.getMessage()));
        }
    }

    private static ObjectNode currentValue(
            PodResource resource, UsageTarget target, Map<KubeObject, Long> measured)
            throws MetricUnavailableException {
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        value.put("averageValue", resource.format(UsageTarget.average(measured)));
        if (target instanceof UsageTarget.Utilization utilization) {
            if (utilization.requested(measured.keySet()) == 0) {
                throw new MetricUnavailableException("no metrics returned matched known pods");
            }
            value.put("averageUtilization", utilization.percentOf(measured));
        }
        return value;
    }

    /// As in Kubernetes, pods without a valid sample dampen the change: they count as idle before a
    /// scale-up, and those without metrics count as busy before a scale-down. If that reverses the
    /// direction, the size stays.
    private int replicas(UsageTarget target, TargetUsage.Samples samples) {
        int current = scaled.replicas();
        double measuredRatio = target.ratio(samples.measured());
        Map<KubeObject, Long> assumed = new HashMap<>(samples.measured());
        if (measuredRatio > 1) {
            samples.missing().forEach(pod -> assumed.put(pod, 0L));
            samples.unready().forEach(pod -> assumed.put(pod, 0L));
        } else if (measuredRatio < 1) {
            samples.missing().forEach(pod -> assumed.put(pod, target.assumedUsage(pod)));
        }
        double ratio = target.ratio(assumed);
        if (behavior.tolerates(ratio) || (ratio > 1) != (measuredRatio > 1)) {
            return current;
        }
        int replicas = (int) Math.ceil(ratio * assumed.size());
        if (assumed.size() == samples.measured().size()) {
            return replicas;
        }
        return ratio > 1 ? Math.max(current, replicas) : Math.min(current, replicas);
    }
}
