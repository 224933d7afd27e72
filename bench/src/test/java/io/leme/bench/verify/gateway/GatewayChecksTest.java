package io.leme.bench.verify.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.verify.GuaranteeViolation;
import io.leme.bench.verify.InjectedAnomaly;
import io.leme.bench.verify.gateway.ConfigMapCall.Answer;
import io.leme.bench.verify.gateway.ConfigMapCall.Intent;
import io.leme.bench.verify.gateway.ConfigMapCall.Verb;
import io.leme.bench.verify.gateway.GatewayHistory.Committed;
import io.leme.bench.verify.gateway.ListAndWatch.SeenEvent;
import io.leme.bench.verify.gateway.TightenedRule.RuleProbe;
import io.leme.bench.verify.gateway.TightenedRule.Tightening;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class GatewayChecksTest {
    private static final long BOUND = RuleBoundCheck.BOUND.toNanos();
    private static final ConfigMapState FIRST = new ConfigMapState("a", 10, "one", "red");
    private static final ConfigMapState SECOND = new ConfigMapState("a", 20, "two", "blue");

    private final List<StoredChange<ConfigMapState>> configMaps =
            List.of(change(10, "a", FIRST), change(20, "a", SECOND), deletion(30, "a"));
    private final List<StoredChange<Set<String>>> services =
            new ArrayList<>(
                    List.of(
                            change(11, "s", Set.of("10.0.0.2", "30001")),
                            change(12, "s", Set.of("10.0.0.2")),
                            change(13, "t", Set.of("10.0.0.3", "30001")),
                            deletion(14, "s"),
                            change(15, "u", Set.of("10.0.0.2"))));
    private final List<StoredChange<Integer>> pods =
            new ArrayList<>(
                    List.of(
                            change(16, "p", GatewayHistory.MAX_CPUS),
                            deletion(17, "p"),
                            change(18, "q", 1)));
    private final List<ConfigMapCall> calls =
            new ArrayList<>(
                    List.of(
                            write(Verb.CREATE, 0, FIRST, 100),
                            write(Verb.UPDATE, 10, SECOND, 200),
                            call(Verb.DELETE, 20, 300, Answer.UNKNOWN)));
    private final List<ListAndWatch> watches =
            new ArrayList<>(
                    List.of(
                            new ListAndWatch(
                                    0,
                                    "",
                                    15,
                                    Map.of("a", FIRST),
                                    List.of(
                                            bookmark(19),
                                            new SeenEvent("MODIFIED", SECOND),
                                            deleted(SECOND, 30))),
                            new ListAndWatch(
                                    0,
                                    "red",
                                    5,
                                    Map.of(),
                                    List.of(
                                            new SeenEvent("ADDED", FIRST),
                                            deleted(FIRST, 20),
                                            bookmark(40)))));

    @Test
    void aTrueHistoryHasNoViolation() {
        assertThat(failedChecks()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void anInjectedAnomalyIsDetected(GatewayAnomaly anomaly) {
        for (int seed = 0; seed < 10; seed++) {
            assertThat(
                            anomaly.inject(history(), new SplittableRandom(seed))
                                    .map(InjectedAnomaly::detected))
                    .contains(true);
        }
    }

    @Test
    void aReadDuringAWriteMaySeeEitherVersionButNotGoBack() {
        calls.add(get(FIRST, 201));
        calls.add(get(SECOND, 210));
        assertThat(failedChecks()).isEmpty();

        calls.add(get(FIRST, 220));

        assertThat(failedChecks()).containsExactly(ConfigMapCallCheck.NAME);
    }

    @Test
    void aReadSeesNoWriteThatIsSentLater() {
        calls.add(get(SECOND, 160));

        assertThat(failedChecks()).containsExactly(ConfigMapCallCheck.NAME);
    }

    @Test
    void aWriteWithAnUnknownOutcomeMayTakeEffectAfterItsAnswer() {
        calls.add(get(SECOND, 400));
        calls.add(call(Verb.GET, 0, 500, Answer.NOT_FOUND));

        assertThat(failedChecks()).isEmpty();
    }

    @Test
    void aConflictNeedsAnotherVersion() {
        calls.add(call(Verb.UPDATE, 10, 260, Answer.CONFLICT));
        assertThat(failedChecks()).isEmpty();

        calls.add(call(Verb.UPDATE, 20, 270, Answer.CONFLICT));

        assertThat(failedChecks()).containsExactly(ConfigMapCallCheck.NAME);
    }

    @Test
    void onlyOneDeletionOfAVersionSucceeds() {
        calls.add(call(Verb.DELETE, 20, 301, Answer.OK));
        assertThat(failedChecks()).isEmpty();

        calls.add(call(Verb.DELETE, 20, 302, Answer.OK));

        assertThat(failedChecks()).containsExactly(ConfigMapCallCheck.NAME);
    }

    @Test
    void aConsistentListIsNotOlderThanAnAcknowledgedWrite() {
        var list = new Intent(Verb.LIST, "", 0, "");
        calls.add(new ConfigMapCall(list, 260, 261, Answer.OK, 19, Map.of("a", FIRST)));

        assertThat(failedChecks()).containsExactly(ConfigMapCallCheck.NAME);
    }

    @Test
    void aBookmarkSkipsNoEvent() {
        watches.add(new ListAndWatch(0, "", 15, Map.of("a", FIRST), List.of(bookmark(20))));

        assertThat(failedChecks()).containsExactly(ListWatchCheck.NAME);
    }

    @Test
    void aResumedWatchRepeatsNoEvent() {
        var event = new SeenEvent("MODIFIED", SECOND);
        watches.add(new ListAndWatch(0, "", 15, Map.of("a", FIRST), List.of(event, event)));

        assertThat(failedChecks()).containsExactly(ListWatchCheck.NAME);
    }

    @Test
    void theNumberOfPodsIsLimitedToo() {
        IntStream.range(0, GatewayHistory.MAX_PODS)
                .forEach(i -> pods.add(change(50 + i, "small-" + i, 1)));

        assertThat(failedChecks()).containsExactly(ScarcityChecks.QUOTA);
    }

    private List<String> failedChecks() {
        return GatewayChecks.violations(history()).stream()
                .map(GuaranteeViolation::check)
                .distinct()
                .toList();
    }

    /// Each rule allows a probe at the very end of its bound.
    private GatewayHistory history() {
        List<TightenedRule> rules = List.of(TightenedRule.values());
        return new GatewayHistory(
                new Committed(configMaps, services, pods),
                calls,
                watches,
                rules.stream().map(rule -> new Tightening(rule, 1, 0)).toList(),
                rules.stream()
                        .flatMap(rule ->
                                Stream.of(
                                        new RuleProbe(rule, "g1", 0, BOUND, true),
                                        new RuleProbe(rule, "g1", 0, 2 * BOUND, false),
                                        new RuleProbe(rule, "g1", 1, 2 * BOUND, true)))
                        .toList());
    }

    private static <T> StoredChange<T> change(long revision, String name, T state) {
        return new StoredChange<>(revision, 0, name, Optional.of(state));
    }

    private static <T> StoredChange<T> deletion(long revision, String name) {
        return new StoredChange<>(revision, 0, name, Optional.empty());
    }

    /// Takes 50 ns.
    private static ConfigMapCall write(
            Verb verb, long expected, ConfigMapState state, long invoked) {
        return new ConfigMapCall(
                new Intent(verb, "a", expected, state.value()),
                invoked,
                invoked + 50,
                Answer.OK,
                state.version(),
                Map.of());
    }

    /// Takes 5 ns, as [#call].
    private static ConfigMapCall get(ConfigMapState state, long invoked) {
        return new ConfigMapCall(
                new Intent(Verb.GET, "a", 0, ""),
                invoked,
                invoked + 5,
                Answer.OK,
                0,
                Map.of("a", state));
    }

    private static ConfigMapCall call(Verb verb, long expected, long invoked, Answer answer) {
        return new ConfigMapCall(
                new Intent(verb, "a", expected, ""), invoked, invoked + 5, answer, 0, Map.of());
    }

    private static SeenEvent bookmark(long version) {
        return new SeenEvent("BOOKMARK", new ConfigMapState("", version, "", ""));
    }

    private static SeenEvent deleted(ConfigMapState last, long version) {
        return new SeenEvent(
                "DELETED", new ConfigMapState(last.name(), version, last.value(), last.color()));
    }
}
