package io.leme.gateway.kind.cell;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.registry.HumanDuration;
import io.leme.machinery.meta.KubernetesTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// The restarts of containers.
///
/// @param count number of restarts
/// @param last when the latest previous run ended, if it is known
record ContainerRestarts(int count, Optional<Instant> last) {
    static final ContainerRestarts NONE = new ContainerRestarts(0, Optional.empty());

    /// Adds the restarts of one container.
    ///
    /// @param status of the container
    ContainerRestarts and(JsonNode status) {
        String ended = status.path("lastState").path("terminated").path("finishedAt").asText("");
        return new ContainerRestarts(
                count + status.path("restartCount").asInt(0),
                Stream.of(last, KubernetesTime.parse(ended))
                        .flatMap(Optional::stream)
                        .max(Comparator.naturalOrder()));
    }

    /// `3 (5m ago)`
    String text(Instant now) {
        return last.filter(_ -> count > 0)
                .map(time -> count + " (" + HumanDuration.of(Duration.between(time, now)) + " ago)")
                .orElse(Integer.toString(count));
    }
}
