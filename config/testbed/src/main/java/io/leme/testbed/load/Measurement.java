package io.leme.testbed.load;

import java.util.Optional;
import org.HdrHistogram.Histogram;

/// Result of one run.
///
/// @param operations number that ended successfully within the measured time
/// @param seconds the measured time
/// @param failures number of failed requests
public record Measurement(
        long operations,
        double seconds,
        Histogram latencyNanos,
        long failures,
        Optional<String> firstFailure) {

    /// For figures that involve no requests.
    public static Measurement none() {
        return new Measurement(0, 1, new Histogram(3), 0, Optional.empty());
    }

    /// A copy with one more failure.
    public Measurement withFailure(String text) {
        return new Measurement(
                operations,
                seconds,
                latencyNanos,
                failures + 1,
                Optional.of(firstFailure.orElse(text)));
    }

    /// Returns a copy with another number of operations and other latencies.
    public Measurement with(long otherOperations, Histogram otherNanos) {
        return new Measurement(otherOperations, seconds, otherNanos, failures, firstFailure);
    }

    /// Both measurements as one.
    public Measurement plus(Measurement other) {
        Histogram both = latencyNanos.copy();
        both.add(other.latencyNanos);
        return new Measurement(
                operations + other.operations,
                seconds + other.seconds,
                both,
                failures + other.failures,
                firstFailure.or(other::firstFailure));
    }

    /// The number of failures and the first one, if there are any.
    public Optional<String> failureText() {
        return firstFailure.map(first -> failures + " failed, first: " + first);
    }

    public double perSecond() {
        return operations / seconds;
    }

    public double latencyMillis(double percentile) {
        return latencyNanos.getValueAtPercentile(percentile) / 1e6;
    }
}
