package io.leme.simulation.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The times at which a probe runs. An absent probe passes as soon as the container is healthy, and
/// never fails.
///
/// @param first the time of the first attempt
/// @param error why no attempt can be made. A kubelet then counts neither a success nor a failure.
record ProbeSchedule(JsonNode probe, Instant first, Optional<String> error) {
    /// @param enabled no attempt is made before this time
    static ProbeSchedule of(
            JsonNode container, String field, Instant containerStart, Instant enabled) {
        JsonNode probe = container.path(field);
        Duration delay = Delays.seconds(probe.path("initialDelaySeconds").asLong());
        return new ProbeSchedule(
                probe,
                Delays.later(containerStart.plus(delay), enabled),
                PodChecks.portFailure(container, probe));
    }

    /// When the probe reaches its success threshold, if all attempts since `from` succeed.
    Instant passes(Instant from) {
        return probe.isMissingNode()
                ? Delays.later(first, from)
                : attempt(from, probe.path("successThreshold").asLong(1));
    }

    /// When the probe reaches its failure threshold, if all attempts since `from` fail.
    Instant fails(Instant from) {
        return probe.isMissingNode()
                ? first.plus(Delays.ENDLESS)
                : attempt(from, probe.path("failureThreshold").asLong(3));
    }

    /// The time of the nth attempt that is not before `from`.
    private Instant attempt(Instant from, long nth) {
        if (error.isPresent()) {
            return first.plus(Delays.ENDLESS);
        }
        long period = Math.max(1, probe.path("periodSeconds").asLong(10));
        long earlier =
                Math.max(
                        0, Math.ceilDiv(from.toEpochMilli() - first.toEpochMilli(), period * 1000));
        return first.plus(Delays.seconds((earlier + nth - 1) * period));
    }
}
