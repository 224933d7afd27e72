package io.leme.bench.compare;

import io.leme.testbed.load.Measurement;
import io.leme.testbed.report.Figure;
import java.util.EnumMap;
import java.util.Map;

/// Result of one run as seen by the client: the number of operations, the latencies, and the
/// figures of the scenario.
record RunResult(long operations, Measurement measurement, Map<Figure, Double> figures) {
    RunResult {
        figures = Map.copyOf(figures);
    }

    /// With the rate and the latencies of the measured operations.
    static RunResult of(Measurement measurement) {
        return new RunResult(measurement.operations(), measurement, Figure.of(measurement));
    }

    RunResult with(Figure figure, double value) {
        Map<Figure, Double> more = new EnumMap<>(Figure.class);
        more.putAll(figures);
        more.put(figure, value);
        return new RunResult(operations, measurement, more);
    }

    /// Returns this result with the first failure of `others`, if there was any.
    RunResult withFailureOf(Measurement others) {
        Measurement both = others.firstFailure().map(measurement::withFailure).orElse(measurement);
        return new RunResult(operations, both, figures);
    }

    /// The same run with the number and rate of other operations, which happened in the same time.
    RunResult countedAs(long others) {
        return new RunResult(others, measurement, figures)
                .with(Figure.RATE, others / measurement.seconds());
    }

    /// Adds the rate as a percentage of the rate without the disturbance.
    RunResult comparedTo(Measurement undisturbed) {
        return with(Figure.KEPT, 100 * measurement.perSecond() / undisturbed.perSecond());
    }
}
