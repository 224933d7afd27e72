package io.leme.simulation.metric;

import io.leme.controllers.autoscaling.MetricServers;
import io.leme.controllers.autoscaling.MetricUnavailableException;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.SimulationKeys;
import java.util.Optional;

/// An annotation that holds the value of a metric.
record MetricAnnotation(String key) {
    private static final String OWN = "metric.";
    private static final int MAX_NAME_CHARS = 63;

    static MetricAnnotation own(String metric) {
        return named(OWN + metric);
    }

    static MetricAnnotation total(String metric) {
        return named("total-" + OWN + metric);
    }

    /// Metrics have names that no annotation may have.
    private static MetricAnnotation named(String name) {
        String legal =
                name.substring(0, Math.min(name.length(), MAX_NAME_CHARS))
                        .replaceAll("[^A-Za-z0-9._-]", "_")
                        .replaceAll("[._-]+$", "");
        return new MetricAnnotation(SimulationKeys.PREFIX + legal);
    }

    /// Whether the object has the value of any metric.
    static boolean isOn(KubeObject object) {
        return object.metadata()
                .path("annotations")
                .propertyStream()
                .anyMatch(each -> each.getKey().startsWith(SimulationKeys.PREFIX + OWN));
    }

    /// Empty if the object does not have the annotation.
    Optional<Long> of(KubeObject object) throws MetricUnavailableException {
        Optional<String> text = object.annotation(key);
        Optional<Long> value = text.flatMap(MetricServers::millis);
        if (text.isPresent() && value.isEmpty()) {
            throw new MetricUnavailableException(
                    "the annotation %s of %s %s must be a quantity such as 30 or 500m"
                            .formatted(key, object.kind().kind(), object.name()));
        }
        return value;
    }
}
