package io.leme.controllers.autoscaling;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.format.Quantity;
import io.leme.machinery.view.ContainerView;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A resource of whole pods, or of one of their containers. Amounts are thousandths of its unit.
///
/// @param container empty for whole pods
record PodResource(String name, String container) {

    /// An amount as a quantity; memory with a binary suffix where it has one.
    String format(long millis) {
        String amount = BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
        boolean binary = name.equals("memory") && millis > 0 && millis % 1_024_000 == 0;
        return Quantity.canonical(binary ? millis / 1_024_000 + "Ki" : amount).orElse(amount);
    }

    /// The usage in a PodMetrics; empty unless all containers that count report it.
    Optional<Long> usage(KubeObject metrics) {
        List<Optional<Long>> amounts =
                counted(metrics.tree().path("containers").valueStream())
                        .map(each -> MetricServers.millis(each.path("usage").path(name).asText()))
                        .toList();
        return amounts.isEmpty() || amounts.contains(Optional.empty())
                ? Optional.empty()
                : Optional.of(amounts.stream().mapToLong(Optional::get).sum());
    }

    /// The pod's own request if it has one, or else the sum for its containers and sidecars.
    long request(KubeObject pod) throws MetricUnavailableException {
        Optional<Long> ofPod = requestOf(pod.spec());
        if (container.isEmpty() && ofPod.isPresent()) {
            return ofPod.get();
        }
        List<JsonNode> containers =
                counted(ContainerView.running(pod.spec()).map(ContainerView::json)).toList();
        if (containers.isEmpty()) {
            throw new MetricUnavailableException(
                    "container " + container + " not found in Pod " + pod.name());
        }
        long sum = 0;
        for (JsonNode each : containers) {
            Optional<Long> request = requestOf(each);
            if (request.isEmpty()) {
                throw new MetricUnavailableException(
                        "missing request for %s in container %s of Pod %s"
                                .formatted(name, each.path("name").asText(), pod.name()));
            }
            sum += request.get();
        }
        return sum;
    }

    private Optional<Long> requestOf(JsonNode containerOrPod) {
        return MetricServers.millis(
                containerOrPod.path("resources").path("requests").path(name).asText());
    }

    private Stream<JsonNode> counted(Stream<JsonNode> containers) {
        return containers.filter(
                each -> container.isEmpty() || container.equals(each.path("name").asText()));
    }
}
