package io.leme.gateway.telemetry;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.GroupResource;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The metrics of what the gateway serves, which are read at each scrape.
///
/// @param version the response of `/version`
/// @param objects of each resource; -1 while they are not known
/// @param indexed the part of the objects that its index has, for each large resource
/// @param apiServices of aggregated API servers
public record StateMetrics(
        JsonNode version,
        Supplier<Map<GroupResource, Long>> objects,
        Supplier<Map<GroupResource, Double>> indexed,
        Supplier<List<ApiService>> apiServices) {

    /// @param outages how often it has become unavailable, by the reason
    public record ApiService(String name, boolean available, Map<String, Long> outages) {}

    /// @param apart of another registry, because one takes no counter with the name of a gauge
    void bindTo(MetricFamilies families, MetricFamilies apart) {
        bindVersion(families);
        families.observeValues(
                "apiserver_resource_objects",
                "Stored objects.",
                series ->
                        objects.get()
                                .forEach((type, count) ->
                                        series.call(
                                                count.doubleValue(),
                                                type.group(),
                                                type.resource())),
                "group",
                "resource");
        families.observeValues(
                "apiserver_storage_objects",
                "Stored objects; superseded by apiserver_resource_objects.",
                series ->
                        objects.get()
                                .forEach((type, count) ->
                                        series.call(count.doubleValue(), type.toString())),
                "resource");
        families.observeValues(
                "leme_index_progress_ratio",
                "The part of a large resource that its index has; 1 when it is complete.",
                series -> indexed.get().forEach((type, part) -> series.call(part, type.toString())),
                "resource");
        families.observeValues(
                "aggregator_unavailable_apiservice",
                "Whether an aggregated API server is unavailable.",
                series ->
                        apiServices
                                .get()
                                .forEach(
                                        each -> series.call(each.available() ? 0 : 1, each.name())),
                "name");
        apart.observeCounts(
                "aggregator_unavailable_apiservice_total",
                "How often an aggregated API server has become unavailable.",
                series -> {
                    for (ApiService each : apiServices.get()) {
                        each.outages()
                                .forEach((reason, count) ->
                                        series.call(count.doubleValue(), each.name(), reason));
                    }
                },
                "name",
                "reason");
    }

    private void bindVersion(MetricFamilies families) {
        String[] labels = {
            "major",
            "minor",
            "git_version",
            "git_commit",
            "git_tree_state",
            "build_date",
            "go_version",
            "compiler",
            "platform"
        };
        String[] fields = {
            "major",
            "minor",
            "gitVersion",
            "gitCommit",
            "gitTreeState",
            "buildDate",
            "goVersion",
            "compiler",
            "platform"
        };
        families.info("kubernetes_build_info", "The version of the Kubernetes API.", labels)
                .setLabelValues(
                        Stream.of(fields)
                                .map(field -> version.path(field).asText())
                                .toArray(String[]::new));
    }
}
