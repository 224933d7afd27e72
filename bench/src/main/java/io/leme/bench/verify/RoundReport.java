package io.leme.bench.verify;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The report on one cluster.
///
/// @param cluster its description, such as `3 members`
/// @param longestRecovery the longest wait for service while it was due
public record RoundReport(
        long seed,
        String cluster,
        LatencySeries operations,
        List<FaultSpan> faults,
        Duration longestRecovery,
        List<GuaranteeViolation> violations,
        List<InjectedAnomaly> anomalies) {
    /// One wrong revision can make thousands of answers wrong.
    private static final int MAX_SHOWN_VIOLATIONS = 10;

    public RoundReport {
        faults = List.copyOf(faults);
        violations =
                violations.stream()
                        .sorted(Comparator.comparingLong(GuaranteeViolation::nanos))
                        .toList();
        anomalies = List.copyOf(anomalies);
    }

    public boolean passed() {
        return violations.isEmpty() && anomalies.stream().allMatch(InjectedAnomaly::detected);
    }

    /// A line with the counts, followed by the problems.
    public String summary() {
        var lines = new ArrayList<>(List.of("seed %d, %s: %s".formatted(seed, cluster, counts())));
        problems().forEach(problem -> lines.add("  " + problem));
        return String.join("\n", lines);
    }

    String counts() {
        return String.format(
                Locale.ROOT,
                "%,d operations answered, %,d failed, %d faults, longest recovery %.1f s, %s",
                operations.answered(),
                operations.failed(),
                faults.size(),
                longestRecovery.toMillis() / 1e3,
                violations.isEmpty() ? "no violation" : "VIOLATIONS: " + violations.size());
    }

    List<String> problems() {
        return Stream.concat(
                        violations.stream().limit(MAX_SHOWN_VIOLATIONS).map(this::describe),
                        anomalies.stream()
                                .filter(anomaly -> !anomaly.detected())
                                .map(anomaly ->
                                        "an injected anomaly was not detected: " + anomaly.name()))
                .toList();
    }

    private String describe(GuaranteeViolation violation) {
        return String.format(
                Locale.ROOT,
                "%s, at %.2f s: %s",
                violation.check(),
                secondsAt(violation.nanos()),
                violation.text());
    }

    double secondsAt(long nanos) {
        return (nanos - operations.startNanos()) / 1e9;
    }
}
