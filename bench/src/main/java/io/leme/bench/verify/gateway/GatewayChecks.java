package io.leme.bench.verify.gateway;

import io.leme.bench.verify.PromiseViolation;
import java.util.List;
import java.util.stream.Stream;

/// All checks of a history.
public final class GatewayChecks {
    private GatewayChecks() {}

    public static List<PromiseViolation> violations(GatewayHistory history) {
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
