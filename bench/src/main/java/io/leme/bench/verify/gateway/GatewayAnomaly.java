package io.leme.bench.verify.gateway;

import io.leme.bench.verify.InjectedAnomaly;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// A consistency error that is injected into a correct history, and the check that must detect it.
enum GatewayAnomaly {
    STALE_READ(ConfigMapCallCheck.NAME, AnomalyInjector::staleRead),
    LOST_UPDATE(ConfigMapCallCheck.NAME, AnomalyInjector::lostUpdate),
    IGNORED_VERSION(ConfigMapCallCheck.NAME, AnomalyInjector::ignoredVersion),
    REFUSED_BUT_WRITTEN(ConfigMapCallCheck.NAME, AnomalyInjector::refusedButWritten),
    INCOMPLETE_LIST(ListWatchCheck.NAME, AnomalyInjector::incompleteList),
    DROPPED_EVENT(ListWatchCheck.NAME, AnomalyInjector::droppedEvent),
    LATE_REVOCATION(RuleBoundCheck.NAME, injector -> injector.lateProbe(TightenedRule.RIGHT)),
    LATE_POLICY(RuleBoundCheck.NAME, injector -> injector.lateProbe(TightenedRule.POLICY)),
    VALUE_GIVEN_TWICE(ScarcityChecks.ALLOCATIONS, AnomalyInjector::valueGivenTwice),
    EXCEEDED_QUOTA(ScarcityChecks.QUOTA, AnomalyInjector::exceededQuota);

    private final String check;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final Function<AnomalyInjector, Optional<GatewayHistory>> forge;

    GatewayAnomaly(String check, Function<AnomalyInjector, Optional<GatewayHistory>> forge) {
        this.check = check;
        this.forge = forge;
    }

    /// Injects each anomaly for which the history has a place, each in a copy of its own.
    static List<InjectedAnomaly> injectAll(GatewayHistory history, RandomGenerator random) {
        return Stream.of(values())
                .flatMap(anomaly -> anomaly.inject(history, random).stream())
                .toList();
    }

    Optional<InjectedAnomaly> inject(GatewayHistory history, RandomGenerator random) {
        return forge.apply(new AnomalyInjector(history, random))
                .map(forged -> InjectedAnomaly.of(this, check, GatewayChecks.violations(forged)));
    }
}
