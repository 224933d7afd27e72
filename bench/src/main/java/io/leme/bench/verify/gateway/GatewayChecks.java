package io.leme.bench.verify.gateway;

import io.leme.bench.verify.GuaranteeViolation;
import java.util.List;
import java.util.stream.Stream;

/// All checks of a history.
final class GatewayChecks {
    private GatewayChecks() {}

    static List<GuaranteeViolation> violations(GatewayHistory history) {
        return Stream.of(
                        ConfigMapCallCheck.violations(history),
                        ListWatchCheck.violations(history),
                        RuleBoundCheck.violations(history),
                        ScarcityChecks.allocationViolations(history),
                        ScarcityChecks.quotaViolations(history))
                .flatMap(List::stream)
                .toList();
    }
}
