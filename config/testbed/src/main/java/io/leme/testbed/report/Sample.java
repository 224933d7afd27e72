package io.leme.testbed.report;

import io.leme.testbed.load.Measurement;
import java.util.Map;
import java.util.Optional;

/// Result of one round of one scenario with one server: the figures, and the measurement with
/// latencies and failures.
///
/// @param point where the sample stands in the plots over several scenarios, if it does
public record Sample(
        String scenario,
        String server,
        int round,
        Map<Figure, Double> figures,
        Measurement measurement,
        Optional<LoadPoint> point) {
    /// The conditions of an open loop of writes.
    public record LoadPoint(int roundTripMillis, int perSecond, int valueBytes) {}

    public Sample(
            String scenario,
            String server,
            int round,
            Map<Figure, Double> figures,
            Measurement measurement) {
        this(scenario, server, round, figures, measurement, Optional.empty());
    }

    public Sample {
        figures = Map.copyOf(figures);
    }
}
