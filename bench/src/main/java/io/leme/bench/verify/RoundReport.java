package io.leme.bench.verify;

import java.util.ArrayList;
import java.util.List;

/// The report on one cluster.
///
/// @param cluster its description, such as `3 members`
/// @param longestRecoveryNanos the longest wait for service while it was due
/// @param violations in the order of time
public record RoundReport(
        long seed,
        String cluster,
        LatencySeries operations,
        List<FaultSpan> faults,
        long longestRecoveryNanos,
        List<GuaranteeViolation> violations,
        List<InjectedAnomaly> anomalies) {
    /// One wrong revision can make thousands of answers wrong.
    private static final int MAX_SHOWN_VIOLATIONS = 10;

    /// A fault from its beginning to its end.
    ///
    /// @param target the servers or links that it has affected
    public record FaultSpan(String kind, String target, long fromNanos, long toNanos) {}

    /// @param nanos when the guarantee was broken
    public record GuaranteeViolation(Guarantee guarantee, long nanos, String text) {}

    /// Whether the checks detected an error that was injected into a copy of a real history.
    public record InjectedAnomaly(String name, boolean detected) {}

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
        return MessageText.format(
                "%,d operations answered, %,d failed, %d faults, longest recovery %.1f s, %s",
                operations.answered(),
                operations.failed(),
                faults.size(),
                longestRecoveryNanos / 1e9,
                violations.isEmpty() ? "no violation" : "VIOLATIONS: " + violations.size());
    }

    List<String> problems() {
        var lines = new ArrayList<String>();
        violations.stream().limit(MAX_SHOWN_VIOLATIONS).map(this::describe).forEach(lines::add);
        anomalies.stream()
                .filter(anomaly -> !anomaly.detected)
                .forEach(each -> lines.add("an injected anomaly was not detected: " + each.name));
        return lines;
    }

    private String describe(GuaranteeViolation violation) {
        double seconds = secondsAt(violation.nanos);
        return MessageText.format(
                "%s, at %.2f s: %s", violation.guarantee, seconds, violation.text);
    }

    double secondsAt(long nanos) {
        return (nanos - operations.startNanos()) / 1e9;
    }
}
