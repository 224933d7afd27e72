package io.leme.simulation.controller.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.view.ContainerView;
import java.math.BigDecimal;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// A resource of whole pods, or of one of their containers. Amounts are thousandths of its unit.
///
/// @param container empty for whole pods
record PodResource(String name, String container) {
    /// Empty if the quantity is absent.
    static OptionalLong millis(JsonNode quantity) {
        return MetricAnnotation.millis(quantity.asText())
                .map(OptionalLong::of)
                .orElseGet(OptionalLong::empty);
    }

    /// An amount as a quantity; memory with a binary suffix where it has one.
    String format(long millis) {
        String amount = BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
        boolean binary = name.equals("memory") && millis > 0 && millis % 1_024_000 == 0;
        return Quantity.canonical(binary ? millis / 1_024_000 + "Ki" : amount).orElse(amount);
    }

    /// The usage in a PodMetrics; empty unless all containers that count report it.
    OptionalLong usage(KubeObject metrics) {
        List<OptionalLong> amounts =
                counted(metrics.tree().path("containers").valueStream())
                        .map(each -> millis(each.path("usage").path(name)))
                        .toList();
        return amounts.isEmpty() || amounts.contains(OptionalLong.empty())
                ? OptionalLong.empty()
                : OptionalLong.of(amounts.stream().mapToLong(OptionalLong::getAsLong).sum());
    }

    /// The pod's own request if it has one, or else the sum for its containers and sidecars.
    long request(KubeObject pod) throws MetricUnavailableException {
        OptionalLong ofPod = requestOf(pod.spec());
        if (container.isEmpty() && ofPod.isPresent()) {
            return ofPod.getAsLong();
        }
        List<JsonNode> containers =
                counted(ContainerView.running(pod.spec()).map(ContainerView::json)).toList();
        if (containers.isEmpty()) {
            throw new MetricUnavailableException(
                    "container " + container + " not found in Pod " + pod.name());
        }
        long sum = 0;
        for (JsonNode each : containers) {
            OptionalLong request = requestOf(each);
            if (request.isEmpty()) {
                throw new MetricUnavailableException(
                        "missing request for %s in container %s of Pod %s"
                                .formatted(name, each.path("name").asText(), pod.name()));
            }
            sum += request.getAsLong();
        }
        return sum;
    }

    private OptionalLong requestOf(JsonNode containerOrPod) {
        return millis(containerOrPod.path("resources").path("requests").path(name));
    }

    private Stream<JsonNode> counted(Stream<JsonNode> containers) {
        return containers.filter(
                each -> container.isEmpty() || container.equals(each.path("name").asText()));
    }
}
