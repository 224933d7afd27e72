package io.leme.gateway.node.pod;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;

/// The times at which a probe runs. A container without the probe has one that notices everything
/// at once and never fails.
///
/// @param first the time of the first attempt
record ProbeSchedule(JsonNode probe, Instant first) {
    /// @param enabled no attempt is made before this time
    static ProbeSchedule of(JsonNode probe, Instant containerStart, Instant enabled) {
        Duration delay = Delays.seconds(probe.path("initialDelaySeconds").asLong());
        return new ProbeSchedule(probe, Delays.later(containerStart.plus(delay), enabled));
    }

    /// When the probe has passed, if its attempts succeed from a time on.
    Instant passes(Instant from) {
        return probe.isMissingNode()
                ? Delays.later(first, from)
                : attempt(from, probe.path("successThreshold").asLong(1));
    }

    /// When the probe has failed, if its attempts fail from a time on.
    Instant fails(Instant from) {
        return probe.isMissingNode()
                ? first.plus(Delays.ENDLESS)
                : attempt(from, probe.path("failureThreshold").asLong(3));
    }

    /// The time of the nth attempt that is not before `from`.
    private Instant attempt(Instant from, long nth) {
        long period = Math.max(1, probe.path("periodSeconds").asLong(10));
        long earlier =
                Math.max(
                        0, Math.ceilDiv(from.toEpochMilli() - first.toEpochMilli(), period * 1000));
        return first.plus(Delays.seconds((earlier + nth - 1) * period));
    }
}
