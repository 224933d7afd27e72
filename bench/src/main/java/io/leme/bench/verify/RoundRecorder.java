package io.leme.bench.verify;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/// Collects the faults, latencies and violations of a round. The campaigns on the store and on
/// gateways each extend it with their history.
///
/// Clients may add latencies and violations on any thread.
public class RoundRecorder {
    private final LatencySeries latencies;
    private final Queue<GuaranteeViolation> violations;
    private final List<FaultSpan> faults = new ArrayList<>();
    private long longestRecoveryNanos;

    public RoundRecorder() {
        this.latencies = new LatencySeries();
        this.violations = new ConcurrentLinkedQueue<>();
    }

    /// A recorder for one part of a round, whose latencies and violations are those of the round.
    protected RoundRecorder(RoundRecorder round) {
        this.latencies = round.latencies;
        this.violations = round.violations;
    }

    public LatencySeries latencies() {
        return latencies;
    }

    public void add(GuaranteeViolation violation) {
        violations.add(violation);
    }

    public void add(FaultSpan fault) {
        faults.add(fault);
    }

    /// Records a violation that is detected now.
    public void addViolation(String check, String text) {
        add(new GuaranteeViolation(check, System.nanoTime(), text));
    }

    public void addRecovery(long nanos) {
        longestRecoveryNanos = Math.max(longestRecoveryNanos, nanos);
    }

    public boolean hasViolations() {
        return !violations.isEmpty();
    }

    /// @param anomalies tests the checks, which needs a history without violations
    public RoundReport report(
            long seed, String cluster, Supplier<List<InjectedAnomaly>> anomalies) {
        return new RoundReport(
                seed,
                cluster,
                latencies,
                faults,
                Duration.ofNanos(longestRecoveryNanos),
                List.copyOf(violations),
                hasViolations() ? List.of() : anomalies.get());
    }
}
