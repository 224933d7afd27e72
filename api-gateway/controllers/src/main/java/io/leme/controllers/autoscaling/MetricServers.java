package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.RouteErrors;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The aggregated servers of `metrics.k8s.io`, `custom.metrics.k8s.io` and
/// `external.metrics.k8s.io`.
public record MetricServers(AggregatedApis apis) implements MetricSource {
    /// Bounds an amount, so that it is a `long` also after a multiplication by 100.
    private static final BigDecimal MAX_MILLIS = BigDecimal.valueOf(Long.MAX_VALUE / 100);

    private static final String CUSTOM = "custom.metrics.k8s.io";
    private static final User USER =
            User.authenticated(
                    "system:serviceaccount:kube-system:horizontal-pod-autoscaler",
                    "",
                    List.of("system:serviceaccounts", "system:serviceaccounts:kube-system"));

    /// The thousandths of a quantity; empty if the text is none.
    public static Optional<Long> millis(String quantity) {
        return Quantity.amount(quantity)
                .map(amount -> amount.movePointRight(3).setScale(0, RoundingMode.CEILING))
                .map(amount -> amount.min(MAX_MILLIS).max(MAX_MILLIS.negate()).longValue());
    }

    @Override
    public boolean lags() {
        return true;
    }

    @Override
    public List<KubeObject> usage(String namespace, LabelSelector pods) {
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

    @Override
    public Map<String, Long> ofPods(
            KubeObject autoscaler,
            JsonNode metric,
            ApiKind target,
            LabelSelector selector,
            List<KubeObject> pods)
            throws MetricUnavailableException {
        String query = "&labelSelector=" + encode(selector.toString());
        Map<String, Long> values = new HashMap<>();
        for (JsonNode item : custom(autoscaler.namespace(), "pods/*", metric, query)) {
            values.put(item.at("/describedObject/name").asText(), value("custom", item));
        }
        return values;
    }

    @Override
    public long ofObject(KubeObject autoscaler, JsonNode metric, ApiKind kind, String name)
            throws MetricUnavailableException {
        String resource = kind.resource() + (kind.group().isEmpty() ? "" : "." + kind.group());
        String path = kind.equals(ApiKind.NAMESPACE) ? "metrics" : resource + "/" + encode(name);
        JsonNode items = custom(autoscaler.namespace(), path, metric, "");
        if (items.size() != 1) {
            throw unavailable(
                    "custom",
                    "the custom metrics API server returned "
                            + items.size()
                            + " results when we asked for exactly one");
        }
        return value("custom", items.path(0));
    }

    @Override
    public long external(KubeObject autoscaler, JsonNode metric) throws MetricUnavailableException {
        var version = new GroupVersion("external.metrics.k8s.io", "v1beta1");
        String target =
                "/namespaces/%s/%s?labelSelector=%s"
                        .formatted(autoscaler.namespace(), name(metric), selector(metric));
        double sum = 0;
        for (JsonNode item : items("external", version, target)) {
            sum += (double) value("external", item);
        }
        return (long) sum;
    }

    private static long value(String api, JsonNode item) throws MetricUnavailableException {
        return millis(item.path("value").asText())
                .orElseThrow(() -> unavailable(api, "a value is not a quantity"));
    }

    private JsonNode custom(String namespace, String path, JsonNode metric, String query)
            throws MetricUnavailableException {
        String target =
                "/namespaces/%s/%s/%s?metricLabelSelector=%s%s"
                        .formatted(namespace, path, name(metric), selector(metric), query);
        try {
            return items("custom", new GroupVersion(CUSTOM, "v1beta2"), target);
        } catch (MetricUnavailableException.NoServerException _) {
            return items("custom", new GroupVersion(CUSTOM, "v1beta1"), target);
        }
    }

    /// The items of the response, at least one.
    private JsonNode items(String api, GroupVersion version, String target)
            throws MetricUnavailableException {
        Optional<JsonNode> items;
        try {
            items = apis.get(USER, version, target).map(list -> list.path("items"));
        } catch (ApiException failure) {
            throw unavailable(api, String.valueOf(failure.getMessage()));
        }
        if (items.isEmpty()) {
            throw new MetricUnavailableException.NoServerException(
                    message(api, "no server answers for " + api + ".metrics.k8s.io"));
        }
        if (!items.get().isArray() || items.get().isEmpty()) {
            throw new MetricUnavailableException(
                    "no metrics returned from " + api + " metrics API");
        }
        return items.get();
    }

    static MetricUnavailableException unavailable(String api, String why) {
        return new MetricUnavailableException(message(api, why));
    }

    private static String message(String api, String why) {
        return "unable to fetch metrics from " + api + " metrics API: " + why;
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
