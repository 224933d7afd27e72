package io.leme.bench.verify.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.gateway.ConfigMapCall.Answer;
import io.leme.bench.verify.gateway.ConfigMapCall.Intent;
import io.leme.bench.verify.gateway.ConfigMapCall.Verb;
import io.leme.bench.verify.gateway.ListWatchCheck.ListAndWatch;
import io.leme.bench.verify.gateway.ListWatchCheck.SeenEvent;
import io.leme.bench.verify.gateway.RuleBoundCheck.RuleProbe;
import io.leme.bench.verify.gateway.RuleBoundCheck.TightenedRule;
import io.leme.bench.verify.gateway.RuleBoundCheck.Tightening;
import io.leme.bench.verify.recording.Anomaly;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.RangeResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class GatewayChecksTest {
    private static final long BOUND = RuleBoundCheck.BOUND.toNanos();
    private static final ConfigMapState FIRST = new ConfigMapState("a", 10, "one", "red");
    private static final ConfigMapState SECOND = new ConfigMapState("a", 20, "two", "blue");

    private final Map<Long, Event> stored = new HashMap<>();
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

    @BeforeEach
    void storeObjects() {
        for (ConfigMapState state : List.of(FIRST, SECOND)) {
            String object =
                    "{'metadata':{'name':'a','labels':{'color':'%s'}},'data':{'value':'%s'}}"
                            .formatted(state.color(), state.value());
            store(state.version(), ConfigMapState.STORED + "a", object);
        }
        store(30, ConfigMapState.STORED + "a", "");
        String services = ScarcityChecks.SERVICES;
        store(11, services + "s", "{'spec':{'clusterIP':'10.0.0.2','ports':[{'nodePort':30001}]}}");
        store(12, services + "s", "{'spec':{'clusterIP':'10.0.0.2'}}");
        store(13, services + "t", "{'spec':{'clusterIP':'10.0.0.3','ports':[{'nodePort':30001}]}}");
        store(14, services + "s", "");
        store(15, services + "u", "{'spec':{'clusterIP':'10.0.0.2'}}");
        store(16, ScarcityChecks.PODS + "p", ScarcityClient.pod("p", ScarcityClient.MAX_CPUS));
        store(17, ScarcityChecks.PODS + "p", "");
        store(18, ScarcityChecks.PODS + "q", ScarcityClient.pod("q", 1));
    }

    @Test
    void aTrueHistoryHasNoViolation() {
        assertThat(failedChecks()).isEmpty();
    }

    static Stream<Named<Anomaly>> anomalies() {
        return GatewayAnomalies.ALL.stream().map(each -> Named.of(each.name(), each));
    }

    @ParameterizedTest
    @MethodSource("anomalies")
    void anInjectedAnomalyIsDetected(Anomaly anomaly) {
        for (int seed = 0; seed < 10; seed++) {
            assertThat(
                            anomaly.isDetected(
                                    history(),
                                    GatewayChecks::violations,
                                    new SplittableRandom(seed)))
                    .contains(true);
        }
    }

    @Test
    void aReadDuringAWriteMaySeeEitherVersionButNotGoBack() {
        calls.add(get(FIRST, 201));
        calls.add(get(SECOND, 210));
        assertThat(failedChecks()).isEmpty();

        calls.add(get(FIRST, 220));

        assertThat(failedChecks()).containsExactly(Guarantee.LINEARIZABILITY);
    }

    @Test
    void aReadSeesNoWriteThatIsSentLater() {
        calls.add(get(SECOND, 160));

        assertThat(failedChecks()).containsExactly(Guarantee.LINEARIZABILITY);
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

        assertThat(failedChecks()).containsExactly(Guarantee.LINEARIZABILITY);
    }

    @Test
    void onlyOneDeletionOfAVersionSucceeds() {
        calls.add(call(Verb.DELETE, 20, 301, Answer.OK));
        assertThat(failedChecks()).isEmpty();

        calls.add(call(Verb.DELETE, 20, 302, Answer.OK));

        assertThat(failedChecks()).containsExactly(Guarantee.LINEARIZABILITY);
    }

    @Test
    void aConsistentListIsNotOlderThanAnAcknowledgedWrite() {
        var list = new Intent(Verb.LIST, "", 0, "");
        calls.add(new ConfigMapCall("g1", list, 260, 261, Answer.OK, 19, Map.of("a", FIRST)));

        assertThat(failedChecks()).containsExactly(Guarantee.LINEARIZABILITY);
    }

    @Test
    void aBookmarkSkipsNoEvent() {
        watches.add(new ListAndWatch(0, "", 15, Map.of("a", FIRST), List.of(bookmark(20))));

        assertThat(failedChecks()).containsExactly(Guarantee.WATCHES);
    }

    @Test
    void aResumedWatchRepeatsNoEvent() {
        var event = new SeenEvent("MODIFIED", SECOND);
        watches.add(new ListAndWatch(0, "", 15, Map.of("a", FIRST), List.of(event, event)));

        assertThat(failedChecks()).containsExactly(Guarantee.WATCHES);
    }

    @Test
    void aNodePortBelongsToOneServiceToo() {
        store(40, ScarcityChecks.SERVICES + "v", "{'spec':{'ports':[{'nodePort':30001}]}}");

        assertThat(failedChecks()).containsExactly(Guarantee.ALLOCATIONS);
    }

    @Test
    void theNumberOfPodsIsLimitedToo() {
        for (int i = 0; i < ScarcityClient.MAX_PODS; i++) {
            store(50 + i, ScarcityChecks.PODS + "small-" + i, ScarcityClient.pod("small", 1));
        }

        assertThat(failedChecks()).containsExactly(Guarantee.QUOTA);
    }

    private List<Guarantee> failedChecks() {
        return GatewayChecks.violations(history()).stream()
                .map(GuaranteeViolation::guarantee)
                .distinct()
                .toList();
    }

    /// Each rule allows a probe at the very end of its bound.
    private RecordedHistory history() {
        List<Record> all = new ArrayList<>();
        calls.forEach(all::add);
        watches.forEach(all::add);
        for (long revision = 1; revision <= 60; revision++) {
            all.add(new Commit(revision, Stream.ofNullable(stored.get(revision)).toList(), 0));
        }
        for (TightenedRule rule : TightenedRule.values()) {
            all.add(new Tightening(rule, 1, 0));
            all.add(new RuleProbe(rule, "g1", 0, BOUND, true));
            all.add(new RuleProbe(rule, "g1", 0, 2 * BOUND, false));
            all.add(new RuleProbe(rule, "g1", 1, 2 * BOUND, true));
        }
        return new RecordedHistory(RangeResponse.getDefaultInstance(), all);
    }

    /// @param object empty for a deletion
    private void store(long revision, String key, String object) {
        var event =
                Event.newBuilder()
                        .setType(object.isEmpty() ? Event.EventType.DELETE : Event.EventType.PUT);
        event.getKvBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(object.replace('\'', '"')))
                .setModRevision(revision);
        stored.put(revision, event.build());
    }

    /// Takes 50 ns.
    private static ConfigMapCall write(
            Verb verb, long expected, ConfigMapState state, long invoked) {
        return new ConfigMapCall(
                "g1",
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
                "g1",
                new Intent(Verb.GET, "a", 0, ""),
                invoked,
                invoked + 5,
                Answer.OK,
                0,
                Map.of("a", state));
    }

    private static ConfigMapCall call(Verb verb, long expected, long invoked, Answer answer) {
        return new ConfigMapCall(
                "g1",
                new Intent(verb, "a", expected, ""),
                invoked,
                invoked + 5,
                answer,
                0,
                Map.of());
    }

    private static SeenEvent bookmark(long version) {
        return new SeenEvent("BOOKMARK", new ConfigMapState("", version, "", ""));
    }

    private static SeenEvent deleted(ConfigMapState last, long version) {
        return new SeenEvent(
                "DELETED", new ConfigMapState(last.name(), version, last.value(), last.color()));
    }
}
