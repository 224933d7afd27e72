package io.leme.bench.verify.gateway;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.recording.RecordedHistory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Checks that a revoked right and a stricter policy hold on every gateway within the bound.
final class RuleBoundCheck {
    /// From the acknowledgement of a rule to the first request that it has to refuse.
    static final Duration BOUND = Duration.ofSeconds(10);

    /// A rule that only ever gets stricter: it refuses the requests with a number below its level.
    enum TightenedRule {
        /// A role, which lists the names that its user may read.
        RIGHT,

        /// A validating admission policy.
        POLICY
    }

    /// The acknowledged write of a rule.
    record Tightening(TightenedRule rule, int level, long acknowledged) {}

    /// A request that a rule has decided.
    record RuleProbe(
            TightenedRule rule, String gateway, int number, long invoked, boolean allowed) {}

    private RuleBoundCheck() {}

    static void run(RecordedHistory history, List<GuaranteeViolation> found) {
        for (RuleProbe probe : history.all(RuleProbe.class)) {
            long age = probe.invoked() - forbiddenSince(probe, history).orElse(probe.invoked());
            if (probe.allowed() && age > BOUND.toNanos()) {
                String text = "%s was allowed %d ms after it was forbidden";

                found.add(Guarantee.RULES.broken(probe.invoked(), text, probe, age / 1_000_000));
            }
        }
    }

    /// When the first rule that refuses the probe was acknowledged.
    static Optional<Long> forbiddenSince(RuleProbe probe, RecordedHistory history) {
        return history.all(Tightening.class).stream()
                .filter(each -> each.rule() == probe.rule() && each.level() > probe.number())
                .map(Tightening::acknowledged)
                .min(Comparator.naturalOrder());
    }
}
