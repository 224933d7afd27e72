package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.apiclient.ApiClient;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.RouteErrors;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the values of the metrics of one autoscaler. Each `metric` has a name and a selector.
/// Values are in thousandths of their unit. In a simulation, an annotation has precedence over a
/// metrics server.
final class MetricValues {
    private final ApiClient objects;
    private final MetricServers servers;
    private final KubeObject autoscaler;
    private final boolean simulated;

    /// @param objects may get objects of all kinds, whose annotations stand in for a metrics server
    MetricValues(ApiClient objects, AggregatedApis apis, KubeObject autoscaler, boolean simulated) {
        this.simulated = simulated;
        this.objects = objects;
        this.servers = new MetricServers(apis);
        this.autoscaler = autoscaler;
    }

    /// The PodMetrics of the pods that match.
    ///
    /// @throws ApiException if they can't be read
    List<KubeObject> usage(ApiClient client, LabelSelector selector) {
        return simulated
                ? client.list(ApiKind.POD_METRICS, autoscaler.namespace(), selector)
                : servers.usage(autoscaler.namespace(), selector);
    }

    /// By the name of the pod; not empty.
    ///
    /// @param target the kind of the autoscaler's target
    Map<String, Long> ofPods(
            JsonNode metric, ApiKind target, LabelSelector selector, List<KubeObject> pods)
            throws MetricUnavailableException {
        var own = MetricAnnotation.own(metric.path("name").asText());
        var total = MetricAnnotation.total(metric.path("name").asText());
        Map<String, Long> values = new HashMap<>();
        for (KubeObject pod : pods) {
            read(own, pod).ifPresent(value -> values.put(pod.name(), value));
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
    long ofObject(JsonNode metric, JsonNode described) throws MetricUnavailableException {
        var own = MetricAnnotation.own(metric.path("name").asText());
        ApiKind kind;
        try {
            kind = ScaleTarget.kindOf(objects, described);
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
    long external(JsonNode metric) throws MetricUnavailableException {
        var own = MetricAnnotation.own(metric.path("name").asText());
        Optional<Long> annotated = read(own, autoscaler);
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
        if (!simulated) {
            return Optional.empty();
        }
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

    private Optional<Long> read(MetricAnnotation annotation, KubeObject object)
            throws MetricUnavailableException {
        return simulated ? annotation.of(object) : Optional.empty();
    }

    private static long value(String api, JsonNode item) throws MetricUnavailableException {
        return MetricAnnotation.millis(item.path("value").asText())
                .orElseThrow(() -> MetricServers.unavailable(api, "a value is not a quantity"));
    }

    private MetricUnavailableException noServer(String api, String annotation) {
        String remedy = simulated ? ", and there is no annotation " + annotation : "";
        return MetricServers.unavailable(
                api, "no server answers for " + api + ".metrics.k8s.io" + remedy);
    }

    /// The servers of `custom.metrics.k8s.io` and `external.metrics.k8s.io`. Each method returns
    /// the items of the response, at least one; or nothing if there is no server.
    record MetricServers(AggregatedApis apis) {
        private static final String CUSTOM = "custom.metrics.k8s.io";
        private static final User USER =
                User.authenticated(
                        "system:serviceaccount:kube-system:horizontal-pod-autoscaler",
                        "",
                        List.of("system:serviceaccounts", "system:serviceaccounts:kube-system"));

        /// From `metrics.k8s.io`. Unlike the other methods, it fails if there is no server.
        List<KubeObject> usage(String namespace, LabelSelector pods) {
            ApiKind kind = ApiKind.POD_METRICS;
            String target =
                    "/namespaces/" + namespace + "/pods?labelSelector=" + encode(pods.toString());
            return apis.get(USER, new GroupVersion(kind.group(), kind.version()), target)
                    .orElseThrow(RouteErrors::notFound)
                    .path("items")
                    .valueStream()
                    .filter(item -> !item.at("/metadata/name").asText().isEmpty())
                    .map(item -> new KubeObject(kind, (ObjectNode) item))
                    .toList();
        }

        Optional<JsonNode> ofPods(String namespace, LabelSelector pods, JsonNode metric)
                throws MetricUnavailableException {
            return custom(namespace, "pods/*", metric, "&labelSelector=" + encode(pods.toString()));
        }

        Optional<JsonNode> ofObject(String namespace, ApiKind kind, String name, JsonNode metric)
                throws MetricUnavailableException {
            String resource = kind.resource() + (kind.group().isEmpty() ? "" : "." + kind.group());
            String path =
                    kind.equals(ApiKind.NAMESPACE) ? "metrics" : resource + "/" + encode(name);
            return custom(namespace, path, metric, "");
        }

        Optional<JsonNode> external(String namespace, JsonNode metric)
                throws MetricUnavailableException {
            return items(
                    "external",
                    new GroupVersion("external.metrics.k8s.io", "v1beta1"),
                    "/namespaces/%s/%s?labelSelector=%s"
                            .formatted(namespace, name(metric), selector(metric)));
        }

        private Optional<JsonNode> custom(
                String namespace, String path, JsonNode metric, String query)
                throws MetricUnavailableException {
            String target =
                    "/namespaces/%s/%s/%s?metricLabelSelector=%s%s"
                            .formatted(namespace, path, name(metric), selector(metric), query);
            Optional<JsonNode> newer = items("custom", new GroupVersion(CUSTOM, "v1beta2"), target);
            return newer.isPresent()
                    ? newer
                    : items("custom", new GroupVersion(CUSTOM, "v1beta1"), target);
        }

        private Optional<JsonNode> items(String api, GroupVersion version, String target)
                throws MetricUnavailableException {
            Optional<JsonNode> items;
            try {
                items = apis.get(USER, version, target).map(list -> list.path("items"));
            } catch (ApiException failure) {
                throw unavailable(api, String.valueOf(failure.getMessage()));
            }
            if (items.isPresent() && (!items.get().isArray() || items.get().isEmpty())) {
                throw new MetricUnavailableException(
                        "no metrics returned from " + api + " metrics API");
            }
            return items;
        }

        static MetricUnavailableException unavailable(String api, String why) {
            return new MetricUnavailableException(
                    "unable to fetch metrics from " + api + " metrics API: " + why);
        }

        private static String name(JsonNode metric) {
            return encode(metric.path("name").asText());
        }

        private static String selector(JsonNode metric) {
            return encode(LabelSelector.ofObject(metric.path("selector")).toString());
        }

        private static String encode(String text) {
            return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
        }
    }
}
