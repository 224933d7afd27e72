package io.leme.bench.verify.gateway;

import io.leme.bench.verify.GuaranteeViolation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Checks that at no revision of the store two services share an address or a node port, or the
/// pods exceed their quota.
final class ScarcityChecks {
    static final String ALLOCATIONS = "allocations";
    static final String QUOTA = "quota";

    private ScarcityChecks() {}

    static List<GuaranteeViolation> allocationViolations(GatewayHistory history) {
        List<GuaranteeViolation> violations = new ArrayList<>();
        Map<String, Set<String>> services = new TreeMap<>();
        for (StoredChange<Set<String>> change : history.committed().services()) {
            change.applyTo(services);
            services.forEach((other, values) -> {
                if (!other.equals(change.name())
                        && !Collections.disjoint(values, change.state().orElse(Set.of()))) {
                    violations.add(
                            new GuaranteeViolation(
                                    ALLOCATIONS,
                                    change.nanos(),
                                    "%s, while %s has %s".formatted(change, other, values)));
                }
            });
        }
        return violations;
    }

    static List<GuaranteeViolation> quotaViolations(GatewayHistory history) {
        List<GuaranteeViolation> violations = new ArrayList<>();
        Map<String, Integer> cpus = new TreeMap<>();
        for (StoredChange<Integer> change : history.committed().pods()) {
            change.applyTo(cpus);
            int sum = cpus.values().stream().mapToInt(Integer::intValue).sum();
            if (cpus.size() > GatewayHistory.MAX_PODS || sum > GatewayHistory.MAX_CPUS) {
                violations.add(
                        new GuaranteeViolation(
                                QUOTA,
                                change.nanos(),
                                "at revision %d the pods request %s"
                                        .formatted(change.revision(), cpus)));
            }
        }
        return violations;
    }
}
