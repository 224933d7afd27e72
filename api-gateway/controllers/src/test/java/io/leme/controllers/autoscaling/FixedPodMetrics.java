package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.machinery.apiclient.AggregatedApis;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Has the usage that a test has set, and no other metrics.
///
/// @param byPod of the container `app`
record FixedPodMetrics(Map<String, ObjectNode> byPod) implements MetricSource {
    private static final MetricSource NONE = new MetricServers(AggregatedApis.NONE);

    @Override
    public List<KubeObject> usage(String namespace, LabelSelector pods) {
        List<KubeObject> items = new ArrayList<>();
        byPod.forEach((pod, amounts) -> {
            ObjectNode metrics = ApiKind.POD_METRICS.newObject(namespace, pod);
            metrics.putArray("containers").addObject().put("name", "app").set("usage", amounts);
            items.add(new KubeObject(ApiKind.POD_METRICS, metrics));
        });
        return items;
    }

    @Override
    public Map<String, Long> ofPods(
            KubeObject autoscaler,
            JsonNode metric,
            ApiKind target,
            LabelSelector selector,
            List<KubeObject> pods)
            throws MetricUnavailableException {
        return NONE.ofPods(autoscaler, metric, target, selector, pods);
    }

    @Override
    public long ofObject(KubeObject autoscaler, JsonNode metric, ApiKind kind, String name)
            throws MetricUnavailableException {
        return NONE.ofObject(autoscaler, metric, kind, name);
    }

    @Override
    public long external(KubeObject autoscaler, JsonNode metric) throws MetricUnavailableException {
        return NONE.external(autoscaler, metric);
    }

    @Override
    public boolean lags() {
        return false;
    }
}
