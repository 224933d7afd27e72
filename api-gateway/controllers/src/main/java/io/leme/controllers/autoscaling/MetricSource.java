package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.ApiKind;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.selector.LabelSelector;
import java.util.List;
import java.util.Map;

/// Gives autoscalers the values of their metrics, in thousandths of the unit. Each `metric` has a
/// name and a selector.
///
/// Threads: any.
public interface MetricSource {
    /// The PodMetrics of the pods that match.
    ///
    /// @throws io.leme.machinery.meta.status.ApiException if they can't be read
    List<KubeObject> usage(String namespace, LabelSelector pods);

    /// By the name of the pod; not empty.
    ///
    /// @param target the kind of the autoscaler's target
    Map<String, Long> ofPods(
            KubeObject autoscaler,
            JsonNode metric,
            ApiKind target,
            LabelSelector selector,
            List<KubeObject> pods)
            throws MetricUnavailableException;

    /// Of an object in the namespace of the autoscaler, or of that namespace.
    long ofObject(KubeObject autoscaler, JsonNode metric, ApiKind kind, String name)
            throws MetricUnavailableException;

    /// The sum of all series.
    long external(KubeObject autoscaler, JsonNode metric) throws MetricUnavailableException;

    /// Whether the values may still show the load from before the last rescaling.
    boolean lags();
}
