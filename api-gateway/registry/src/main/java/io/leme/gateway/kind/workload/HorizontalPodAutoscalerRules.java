package io.leme.gateway.kind.workload;

import io.leme.gateway.kind.rules.KindRules;
import io.leme.gateway.kind.validation.ValidatedField;
import io.leme.machinery.meta.format.NameRules;
import io.leme.machinery.meta.format.Quantity;
import java.math.BigDecimal;
import java.util.List;

/// Horizontal pod autoscalers: the replica limits, and the metric sources with their targets.
public final class HorizontalPodAutoscalerRules implements KindRules {
    private static final List<String> SOURCES =
            List.of("ContainerResource", "External", "Object", "Pods", "Resource");

    /// Of several sources only the first in this order is validated.
    private static final List<String> IN_ORDER =
            List.of("Object", "External", "Pods", "Resource", "ContainerResource");

    @Override
    public void validate(ValidatedField autoscaler) {
        ValidatedField spec = autoscaler.at("spec");
        ValidatedField least = spec.at("minReplicas");
        ValidatedField most = spec.at("maxReplicas");
        if (least.isPresent() && most.number() < least.number()) {
            most.invalid(most.number(), "must be greater than or equal to `minReplicas`");
        }
        target(spec.at("scaleTargetRef"));
        ValidatedField metrics = spec.at("metrics");
        boolean counts =
                metrics.elements().stream()
                        .map(each -> each.at("type").text())
                        .anyMatch(type -> type.equals("Object") || type.equals("External"));
        if (least.isPresent() && least.number() == 0 && !counts) {
            metrics.forbidden(
                    "must specify at least one Object or External metric to support scaling to "
                            + "zero replicas");
        }
        metrics.elements().forEach(HorizontalPodAutoscalerRules::metric);
    }

    /// Only replication controllers can be scaled in the group without a name.
    private static void target(ValidatedField target) {
        ValidatedField version = target.at("apiVersion");
        String[] parts = version.text().split("/", -1);
        if (parts.length > 2) {
            version.invalid(version.text(), "unexpected GroupVersion string: " + version.text());
        } else if (parts.length == 1 && !target.at("kind").text().equals("ReplicationController")) {
            version.invalid(version.text(), "apiVersion must specify API group");
        }
    }

    private static void metric(ValidatedField metric) {
        ValidatedField type = metric.at("type");
        if (!type.isNonEmpty()) {
            type.required("must specify a metric source type");
        }
        if (!SOURCES.contains(type.text())) {
            type.notSupported(SOURCES);
            return;
        }
        String wanted = field(type.text());
        if (!metric.at(wanted).isPresent()) {
            metric.at(wanted).required("must populate information for the given metric source");
        }
        boolean first = true;
        for (String source : IN_ORDER) {
            ValidatedField each = metric.at(field(source));
            if (!each.isPresent()) {
                continue;
            }
            if (first) {
                source(each, source);
            }
            if (!source.equals(type.text())) {
                each.forbidden("must populate the given metric source only");
            }
            first = false;
        }
    }

    private static String field(String source) {
        return Character.toLowerCase(source.charAt(0)) + source.substring(1);
    }

    private static void source(ValidatedField source, String type) {
        boolean resource = type.endsWith("Resource") || type.equals("Resource");
        if (resource && !source.at("name").isNonEmpty()) {
            source.at("name").required("must specify a resource name");
        }
        if (type.equals("ContainerResource") && !source.at("container").isNonEmpty()) {
            source.at("container").required("must specify a container");
        }
        ValidatedField metric = source.at("metric").at("name");
        if (!resource && !metric.isNonEmpty()) {
            metric.required("must specify a metric name");
        }
        metric.validateIfNonEmpty(NameRules::pathSegment);
        ValidatedField target = source.at("target");
        target(target, resource);
        ValidatedField each = target.at("averageValue");
        boolean total = target.at("value").isPresent();
        switch (type) {
            case "Pods" -> {
                if (!each.isPresent()) {
                    each.required("must specify a positive target averageValue");
                }
            }
            case "Object" -> {
                if (!total && !each.isPresent()) {
                    each.required("must set either a target value or averageValue");
                }
            }
            case "External" -> {
                if (!total && !each.isPresent()) {
                    each.required("must set either a target value for metric or a per-pod target");
                } else if (total && each.isPresent()) {
                    target.at("value")
                            .forbidden(
                                    "may not set both a target value for metric and a per-pod "
                                            + "target");
                }
            }
            default -> {
                // Resources have been validated with their target.
            }
        }
    }

    private static void target(ValidatedField target, boolean resource) {
        ValidatedField type = target.at("type");
        if (!type.isNonEmpty()) {
            type.required("must specify a metric target type");
        }
        if (!List.of("Utilization", "Value", "AverageValue").contains(type.text())) {
            type.invalid(type.text(), "must be either Utilization, Value, or AverageValue");
        }
        for (String amount : List.of("value", "averageValue")) {
            ValidatedField each = target.at(amount);
            boolean negative = Quantity.amount(each.text()).orElse(BigDecimal.ONE).signum() <= 0;
            if (each.isPresent() && negative) {
                each.invalid("must be positive");
            }
        }
        ValidatedField share = target.at("averageUtilization");
        if (share.isPresent() && share.number() < 1) {
            share.invalid("must be greater than 0");
        }
        if (!resource) {
            return;
        }
        if (!share.isPresent() && !target.at("averageValue").isPresent()) {
            target.at("averageUtilization")
                    .required("must set either a target raw value or a target utilization");
        } else if (share.isPresent() && target.at("averageValue").isPresent()) {
            target.at("averageValue")
                    .forbidden("may not set both a target raw value and a target utilization");
        }
    }
}
