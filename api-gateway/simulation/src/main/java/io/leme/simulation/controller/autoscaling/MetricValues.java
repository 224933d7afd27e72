package io.leme.simulation.controller.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the values of the metrics of one autoscaler. Each `metric` has a name and a selector.
/// Values are in thousandths of their unit. An annotation has precedence over a metrics server.
public final class MetricValues {
    private final ApiClient objects;
    private final MetricServers servers;
    private final KubeObject autoscaler;

    /// @param objects may get objects of all kinds, whose annotations stand in for a metrics server
    public MetricValues(ApiClient objects, AggregatedApis apis, KubeObject autoscaler) {
        this.objects = objects;
        this.servers = new MetricServers(apis);
        this.autoscaler = autoscaler;
    }

    /// By the name of the pod; not empty.
    ///
    /// @param target the kind of the autoscaler's target
    public Map<String, Long> ofPods(
            JsonNode metric, ApiKind target, LabelSelector selector, List<KubeObject> pods)
            throws MetricUnavailableException {
        var own = MetricAnnotation.own(metric.path("name").asText());
        var total = MetricAnnotation.total(metric.path("name").asText());
        Map<String, Long> values = new HashMap<>();
        for (KubeObject pod : pods) {
            own.of(pod).ifPresent(value -> values.put(pod.name(), value));
        }
        Optional<Long> shared =
                annotated(total, target, autoscaler.spec().at("/scaleTargetRef/name").asText());
        if (shared.isPresent()) {
            List<KubeObject> ready =
                    pods.stream()
                            .filter(pod -> pod.asPod().isActive() && pod.asPod().isReady())
                            .toList();
            ready.forEach(pod -> values.merge(pod.name(), shared.get() / ready.size(), Long::sum));
            if (values.isEmpty()) {
                throw new MetricUnavailableException("no metrics returned from custom metrics API");
            }
        } else if (values.isEmpty()) {
            String remedy = own.key() + " on the pods, or " + total.key() + " on the target";
            for (JsonNode item :
                    servers.ofPods(autoscaler.namespace(), selector, metric)
                            .orElseThrow(() -> noServer("custom", remedy))) {
                values.put(item.at("/describedObject/name").asText(), value("custom", item));
            }
        }
        return values;
    }

    /// @param described names an object in the namespace of the autoscaler, or that namespace
    public long ofObject(JsonNode metric, JsonNode described) throws MetricUnavailableException {
        var own = MetricAnnotation.own(metric.path("name").asText());
        ApiKind kind;
        try {
            kind = ReferencedKinds.of(objects, described);
        } catch (ApiException unknown) {
            throw MetricServers.unavailable("custom", String.valueOf(unknown.getMessage()));
        }
        String name = described.path("name").asText();
        Optional<Long> annotated = annotated(own, kind, name);
        if (annotated.isPresent()) {
            return annotated.get();
        }
        JsonNode items =
                servers.ofObject(autoscaler.namespace(), kind, name, metric)
                        .orElseThrow(() -> noServer("custom", own.key() + " on the object"));
        if (items.size() != 1) {
            throw MetricServers.unavailable(
                    "custom",
                    ("the custom metrics API server returned %d results when we asked"
                                    + " for exactly one")
                            .formatted(items.size()));
        }
        return value("custom", items.path(0));
    }

    /// The sum of all series.
    public long external(JsonNode metric) throws MetricUnavailableException {
        var own = MetricAnnotation.own(metric.path("name").asText());
        Optional<Long> annotated = own.of(autoscaler);
        if (annotated.isEmpty()) {
            annotated = annotated(own, ApiKind.NAMESPACE, "");
        }
        if (annotated.isPresent()) {
            return annotated.get();
        }
        double sum = 0;
        for (JsonNode item :
                servers.external(autoscaler.namespace(), metric)
                        .orElseThrow(() ->
                                noServer(
                                        "external",
                                        own.key() + " on the autoscaler or its namespace"))) {
            sum += (double) value("external", item);
        }
        return (long) sum;
    }

    /// As in Kubernetes, an autoscaler can name no namespace but its own.
    private Optional<Long> annotated(MetricAnnotation annotation, ApiKind kind, String name)
            throws MetricUnavailableException {
        NamespacedName key =
                kind.equals(ApiKind.NAMESPACE)
                        ? new NamespacedName("", autoscaler.namespace())
                        : new NamespacedName(autoscaler.namespace(), name);
        Optional<KubeObject> object;
        try {
            object = objects.find(kind, key);
        } catch (ApiException _) {
            // A kind that can't be read, such as an aggregated one, may still have metrics.
            return Optional.empty();
        }
        return object.isPresent() ? annotation.of(object.get()) : Optional.empty();
    }

    private static long value(String api, JsonNode item) throws MetricUnavailableException {
        return MetricAnnotation.millis(item.path("value").asText())
                .orElseThrow(() -> MetricServers.unavailable(api, "a value is not a quantity"));
    }

    private static MetricUnavailableException noServer(String api, String annotation) {
        return MetricServers.unavailable(
                api,
                "no server answers for %s.metrics.k8s.io, and there is no annotation %s"
                        .formatted(api, annotation));
    }
}
