package io.leme.bench.verify.gateway;

import io.leme.bench.verify.GuaranteeViolation;
import io.leme.bench.verify.gateway.TightenedRule.RuleProbe;
import io.leme.bench.verify.gateway.TightenedRule.Tightening;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Checks that a revoked right and a stricter policy hold on every gateway within the bound.
final class RuleBoundCheck {
    /// From the acknowledgement of a rule to the first request that it has to refuse.
    static final Duration BOUND = Duration.ofSeconds(10);

    static final String NAME = "rules";

    private RuleBoundCheck() {}

    static List<GuaranteeViolation> violations(GatewayHistory history) {
        return history.probes().stream()
                .filter(RuleProbe::allowed)
                .flatMap(probe ->
                        firstAgainst(probe, history)
                                .map(rule ->
                                        Duration.ofNanos(probe.invoked() - rule.acknowledged()))
                                .filter(age -> age.compareTo(BOUND) > 0)
                                .map(age ->
                                        new GuaranteeViolation(
                                                NAME,
                                                probe.invoked(),
                                                "%s was allowed %d ms after it was forbidden"
                                                        .formatted(probe, age.toMillis())))
                                .stream())
                .toList();
    }

    /// The first acknowledged rule that refuses the probe.
    static Optional<Tightening> firstAgainst(RuleProbe probe, GatewayHistory history) {
        return history.tightenings().stream()
                .filter(each -> each.rule() == probe.rule() && each.level() > probe.number())
                .min(Comparator.comparingLong(Tightening::acknowledged));
    }
}
