package io.leme.bench.verify.gateway;

import io.leme.bench.verify.PlantedLie;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// A small change that makes a true history false, and the check that has to notice it.
public enum GatewayLie {
    STALE_READ(ConfigMapCallCheck.NAME, HistoryForgery::staleRead),
    LOST_UPDATE(ConfigMapCallCheck.NAME, HistoryForgery::lostUpdate),
    IGNORED_VERSION(ConfigMapCallCheck.NAME, HistoryForgery::ignoredVersion),
    REFUSED_BUT_WRITTEN(ConfigMapCallCheck.NAME, HistoryForgery::refusedButWritten),
    INCOMPLETE_LIST(ListWatchCheck.NAME, HistoryForgery::incompleteList),
    DROPPED_EVENT(ListWatchCheck.NAME, HistoryForgery::droppedEvent),
    LATE_REVOCATION(RuleBoundCheck.NAME, forgery -> forgery.lateProbe(TightenedRule.RIGHT)),
    LATE_POLICY(RuleBoundCheck.NAME, forgery -> forgery.lateProbe(TightenedRule.POLICY)),
    VALUE_GIVEN_TWICE(ScarcityChecks.ALLOCATIONS, HistoryForgery::valueGivenTwice),
    EXCEEDED_QUOTA(ScarcityChecks.QUOTA, HistoryForgery::exceededQuota);

    private final String check;

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final Function<HistoryForgery, Optional<GatewayHistory>> forge;

    GatewayLie(String check, Function<HistoryForgery, Optional<GatewayHistory>> forge) {
        this.check = check;
        this.forge = forge;
    }

    /// Plants each lie for which the history has a place, each in a copy of its own.
    public static List<PlantedLie> plantAll(GatewayHistory history, RandomGenerator random) {
        return Stream.of(values()).flatMap(lie -> lie.plant(history, random).stream()).toList();
    }

    Optional<PlantedLie> plant(GatewayHistory history, RandomGenerator random) {
        return forge.apply(new HistoryForgery(history, random))
                .map(forged ->
                        new PlantedLie(
                                name().toLowerCase(Locale.ROOT).replace('_', ' '),
                                GatewayChecks.violations(forged).stream()
                                        .anyMatch(found -> found.check().equals(check))));
    }
}
