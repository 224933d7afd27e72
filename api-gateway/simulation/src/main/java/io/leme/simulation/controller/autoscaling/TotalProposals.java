package io.leme.simulation.controller.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.view.PodPhase;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/// Computes the replicas for `Object` and `External` metrics, which have one value for all pods,
/// and have it also while there is no pod.
record TotalProposals(
        MetricValues values, ScaleTarget scaled, List<KubeObject> pods, ScalingBehavior behavior) {
    private static final String VALUE = "value";
    private static final String AVERAGE = "averageValue";

    MetricOutcome ofObject(JsonNode source) {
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
            long total = values.ofObject(source.path("metric"), described);
            // Kubernetes calls an object's metric external if its target is an average.
            return propose(
                    "Object",
                    source,
                    average,
                    total,
                    average ? externalName(source) : kind + " metric " + name);
        } catch (MetricUnavailableException failure) {
            return new MetricOutcome.Failure(
                    "FailedGetObjectMetric", "object metric value", context + failure.getMessage());
        }
    }

    MetricOutcome external(JsonNode source) {
        String name = source.at("/metric/name").asText();
        try {
            long total = values.external(source.path("metric"));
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
        OptionalLong wanted =
                PodResource.millis(source.path("target").path(average ? AVERAGE : VALUE));
        String field = type.toLowerCase(Locale.ROOT);
        if (wanted.isEmpty()) {
            return failure(
                    type,
                    "invalid "
                            + field
                            + " metric source: neither a value target nor an average"
                            + " value target was set");
        }
        double ratio = (double) total / wanted.getAsLong();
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
    static ObjectNode status(String type, JsonNode source, String field, long millis) {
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
            String values =
                    each.path("values")
                            .valueStream()
                            .map(JsonNode::asText)
                            .collect(Collectors.joining(" "));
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
