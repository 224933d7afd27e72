package io.leme.simulation.controller.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.selector.LabelSelector;
import io.leme.machinery.meta.status.ApiException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// The servers of `custom.metrics.k8s.io` and `external.metrics.k8s.io`. Each method returns the
/// items of the response, at least one; or nothing if there is no server.
record MetricServers(AggregatedApis apis) {
    private static final String CUSTOM = "custom.metrics.k8s.io";
    private static final User USER =
            User.authenticated(
                    "system:serviceaccount:kube-system:horizontal-pod-autoscaler",
                    "",
                    List.of("system:serviceaccounts", "system:serviceaccounts:kube-system"));

    Optional<JsonNode> ofPods(String namespace, LabelSelector pods, JsonNode metric)
            throws MetricUnavailableException {
        return custom(namespace, "pods/*", metric, "&labelSelector=" + encode(pods.toString()));
    }

    Optional<JsonNode> ofObject(String namespace, ApiKind kind, String name, JsonNode metric)
            throws MetricUnavailableException {
        String resource = kind.resource() + (kind.group().isEmpty() ? "" : "." + kind.group());
        String path = kind.equals(ApiKind.NAMESPACE) ? "metrics" : resource + "/" + encode(name);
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

    private Optional<JsonNode> custom(String namespace, String path, JsonNode metric, String query)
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
