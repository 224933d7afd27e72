package io.leme.bench;

import io.leme.bench.load.Measurement;
import java.util.Locale;

/// Prints the measurement of a single load on the terminal.
final class MeasurementText {
    private MeasurementText() {}

    /// @return the exit status: 1 if requests have failed
    static int print(String operations, Measurement measurement) {
        System.out.printf(
                Locale.ROOT,
                "%,.0f %s/s over %.0f s%n",
                measurement.perSecond(),
                operations,
                measurement.seconds());
        System.out.printf(
                Locale.ROOT,
                "latency ms: p50 %.3f, p90 %.3f, p99 %.3f, p99.9 %.3f, max %.3f%n",
                measurement.latencyMillis(50),
                measurement.latencyMillis(90),
                measurement.latencyMillis(99),
                measurement.latencyMillis(99.9),
                measurement.latencyMillis(100));
        long failures = measurement.failures();
        measurement
                .firstFailure()
                .ifPresent(first -> System.out.printf("%d failed, first: %s%n", failures, first));
        return failures == 0 ? 0 : 1;
    }
}
