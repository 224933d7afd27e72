package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.TextList;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.view.PodPhase;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Computes the number of replicas that each metric of an autoscaler asks for. `Object` and
/// `External` metrics have one value for all pods, even if there is no pod.
record MetricProposals(
        TargetUsage usage,
        MetricSource values,
        ApiClient client,
        KubeObject autoscaler,
        List<KubeObject> pods,
        ScaleTarget scaled,
        ScalingBehavior behavior,
        Instant now) {
    private static final String VALUE = "value";
    private static final String AVERAGE = "averageValue";

    /// @param metric an entry of `spec.metrics`
    MetricOutcome of(JsonNode metric) {
        String type = metric.path("type").asText();
        return switch (type) {
            case "Resource" -> ofResource(type, "resource", metric);
            case "ContainerResource" -> ofResource(type, "containerResource", metric);
            case "Pods" -> ofPods(metric.path("pods"));
            case "Object" -> ofObject(metric.path("object"));
            default -> external(metric.path("external"));
        };
    }

    private MetricOutcome ofPods(JsonNode source) {
        String name = source.at("/metric/name").asText();
        try {
            Map<String, Long> byPod = podValues(source.path("metric"));
            TargetUsage.Samples samples =
                    TargetUsage.Samples.of(
                            pods, pod -> Optional.ofNullable(byPod.get(pod.name())), _ -> false);
            long wanted =
                    MetricServers.millis(source.at("/target/averageValue").asText()).orElse(1L);
            return new MetricOutcome.Proposal(
                    replicas(new UsageTarget.AverageValue(wanted), samples),
                    "pods metric " + name,
                    status(
                            "Pods",
                            source,
                            "averageValue",
                            UsageTarget.average(samples.measured())));
        } catch (MetricUnavailableException failure) {
            return failure("Pods", String.valueOf(failure.getMessage()));
        }
    }

    private Map<String, Long> podValues(JsonNode metric) throws MetricUnavailableException {
        try {
            return values.ofPods(
                    autoscaler, metric, scaled.kind(), scaled.selector().orElseThrow(), pods);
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

    private MetricOutcome ofObject(JsonNode source) {
        String name = source.at("/metric/name").asText();
        JsonNode described = source.path("describedObject");
        String kind = described.path("kind").asText();
        boolean average = source.at("/target/type").asText().equals("AverageValue");
        String context =
                "unable to get metric %s on %s %s/%s: "
                        .formatted(
                                name,
                                kind,
                                scaled.name().namespace(),
                                described.path("name").asText());
        try {
            long total =
                    values.ofObject(
                            autoscaler,
                            source.path("metric"),
                            kindOf(described),
                            described.path("name").asText());
            // Kubernetes calls an object's metric external if its target is an average.
            return propose(
                    "Object",
                    source,
                    average,
                    total,
                    average ? externalName(source) : kind + " metric " + name);
        } catch (MetricUnavailableException failure) {
            return failure("Object", context + failure.getMessage());
        }
    }

    private ApiKind kindOf(JsonNode described) throws MetricUnavailableException {
        try {
            return ScaleTarget.kindOf(client, described);
        } catch (ApiException unknown) {
            throw MetricServers.unavailable("custom", String.valueOf(unknown.getMessage()));
        }
    }

    private MetricOutcome external(JsonNode source) {
        String name = source.at("/metric/name").asText();
        try {
            long total = values.external(autoscaler, source.path("metric"));
            return propose(
                    "External",
                    source,
                    source.path("target").has(AVERAGE),
                    total,
                    externalName(source));
        } catch (MetricUnavailableException failure) {
            return new MetricOutcome.Failure(
                    "FailedGetExternalMetric",
                    name + " external metric value",
                    "unable to get external metric %s/%s/%s: %s"
                            .formatted(
                                    scaled.name().namespace(),
                                    name,
                                    selector(source),
                                    failure.getMessage()));
        }
    }

    private MetricOutcome propose(
            String type, JsonNode source, boolean average, long total, String metric) {
        Optional<Long> wanted =
                MetricServers.millis(
                        source.path("target").path(average ? AVERAGE : VALUE).asText());
        String field = type.toLowerCase(Locale.ROOT);
        if (wanted.isEmpty()) {
            return failure(
                    type,
                    "invalid "
                            + field
                            + " metric source: neither a value target nor an average"
                            + " value target was set");
        }
        double ratio = (double) total / wanted.get();
        if (average) {
            int observed = scaled.observedReplicas();
            return new MetricOutcome.Proposal(
                    behavior.tolerates(ratio / observed) ? observed : roundUp(ratio),
                    metric,
                    status(type, source, AVERAGE, Math.ceilDiv(total, Math.max(1, observed))));
        }
        int current = scaled.replicas();
        boolean stays = current != 0 && behavior.tolerates(ratio);
        if (current != 0 && !stays && pods.isEmpty()) {
            return failure(type, "unable to calculate ready pods: " + TargetUsage.NO_PODS);
        }
        long ready =
                pods.stream()
                        .filter(pod -> pod.asPod().is(PodPhase.RUNNING) && pod.asPod().isReady())
                        .count();
        int replicas = stays ? current : roundUp(current == 0 ? ratio : ratio * ready);
        return new MetricOutcome.Proposal(replicas, metric, status(type, source, VALUE, total));
    }

    private static MetricOutcome failure(String type, String message) {
        return new MetricOutcome.Failure(
                "FailedGet" + type + "Metric",
                type.toLowerCase(Locale.ROOT) + " metric value",
                message);
    }

    private static int roundUp(double replicas) {
        return Math.max(0, (int) Math.ceil(replicas));
    }

    /// An entry of `currentMetrics`.
    private static ObjectNode status(String type, JsonNode source, String field, long millis) {
        ObjectNode observed = source.deepCopy();
        observed.remove("target");
        observed.putObject("current").put(field, new PodResource("", "").format(millis));
        return observed.objectNode().put("type", type).set(type.toLowerCase(Locale.ROOT), observed);
    }

    private static String externalName(JsonNode source) {
        return "external metric %s(%s)"
                .formatted(source.at("/metric/name").asText(), selector(source));
    }

    /// The selector of the metric, as Go prints it.
    private static String selector(JsonNode source) {
        JsonNode selector = source.at("/metric/selector");
        if (!selector.isObject()) {
            return "nil";
        }
        var text = new StringBuilder("&LabelSelector{MatchLabels:map[string]string{");
        selector.path("matchLabels")
                .propertyStream()
                .sorted(Map.Entry.comparingByKey())
                .forEach(label ->
                        text.append(label.getKey() + ": " + label.getValue().asText() + ","));
        text.append("},MatchExpressions:[]LabelSelectorRequirement{");
        for (JsonNode each : selector.path("matchExpressions")) {
            String values = String.join(" ", TextList.of(each.path("values")));
            text.append(
                    "LabelSelectorRequirement{Key:%s,Operator:%s,Values:[%s],},"
                            .formatted(
                                    each.path("key").asText(),
                                    each.path("operator").asText(),
                                    values));
        }
        return text.append("},}").toString();
    }
}
