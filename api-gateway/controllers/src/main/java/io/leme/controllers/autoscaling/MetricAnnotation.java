package io.leme.controllers.autoscaling;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.SimulationKeys;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;

/// An annotation that holds the value of a metric.
record MetricAnnotation(String key) {
    private static final String OWN = "metric.";
    private static final int MAX_NAME_CHARS = 63;

    /// Bounds an amount, so that it is a `long` also after a multiplication by 100.
    private static final BigDecimal MAX_MILLIS = BigDecimal.valueOf(Long.MAX_VALUE / 100);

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

    /// The thousandths of a quantity; empty if the text is none.
    static Optional<Long> millis(String quantity) {
        return Quantity.amount(quantity)
                .map(amount -> amount.movePointRight(3).setScale(0, RoundingMode.CEILING))
                .map(amount -> amount.min(MAX_MILLIS).max(MAX_MILLIS.negate()).longValue());
    }

    /// Empty if the object does not have the annotation.
    Optional<Long> of(KubeObject object) throws MetricUnavailableException {
        Optional<String> text = object.annotation(key);
        Optional<Long> value = text.flatMap(MetricAnnotation::millis);
        if (text.isPresent() && value.isEmpty()) {
            throw new MetricUnavailableException(
                    "the annotation %s of %s %s must be a quantity such as 30 or 500m"
                            .formatted(key, object.kind().kind(), object.name()));
        }
        return value;
    }
}
