package io.leme.bench.verify.gateway;

import static io.leme.bench.verify.Guarantee.LINEARIZABILITY;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.gateway.ConfigMapCall.Answer;
import io.leme.bench.verify.gateway.ConfigMapCall.Intent;
import io.leme.bench.verify.gateway.ConfigMapCall.Verb;
import io.leme.bench.verify.gateway.ListWatchCheck.ListAndWatch;
import io.leme.bench.verify.gateway.ObjectRevisions.StoredChange;
import io.leme.bench.verify.gateway.RuleBoundCheck.RuleProbe;
import io.leme.bench.verify.gateway.RuleBoundCheck.TightenedRule;
import io.leme.bench.verify.recording.Anomaly;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.bench.verify.recording.RecordedHistory.Edit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The errors that the checks of objects must detect.
final class GatewayAnomalies {
    static final List<Anomaly> ALL =
            List.of(
                    new Anomaly("stale read", LINEARIZABILITY, GatewayAnomalies::staleRead),
                    new Anomaly("lost update", LINEARIZABILITY, GatewayAnomalies::lostUpdate),
                    new Anomaly("ignored version", LINEARIZABILITY, GatewayAnomalies::ignored),
                    new Anomaly("refused but written", LINEARIZABILITY, GatewayAnomalies::refused),
                    new Anomaly("incomplete list", Guarantee.WATCHES, GatewayAnomalies::shortList),
                    new Anomaly("dropped event", Guarantee.WATCHES, GatewayAnomalies::droppedEvent),
                    new Anomaly("late revocation", Guarantee.RULES, late(TightenedRule.RIGHT)),
                    new Anomaly("late policy", Guarantee.RULES, late(TightenedRule.POLICY)),
                    new Anomaly("value given twice", Guarantee.ALLOCATIONS, GatewayAnomalies::twin),
                    new Anomaly("exceeded quota", Guarantee.QUOTA, GatewayAnomalies::onePodMore));

    private GatewayAnomalies() {}

    private static List<ConfigMapCall> updates(RecordedHistory history) {
        return history.all(ConfigMapCall.class).stream()
                .filter(call -> call.intent().verb() == Verb.UPDATE && call.answer() == Answer.OK)
                .toList();
    }

    /// A get that is sent after an update has returned the version before it.
    private static void staleRead(RecordedHistory history, Consumer<Edit> edits) {
        ObjectRevisions<ConfigMapState> stored = ConfigMapState.stored(history);
        for (ConfigMapCall put : updates(history)) {
            var intent = new Intent(Verb.GET, put.intent().name(), 0, "");
            long sent = put.returned() + 1;
            Map<String, ConfigMapState> old = stored.at(put.version() - 1);
            var get = new ConfigMapCall(put.gateway(), intent, sent, sent + 1, Answer.OK, 0, old);
            edits.accept(new Edit(put, put, get));
        }
    }

    /// An acknowledged update is not in the store.
    private static void lostUpdate(RecordedHistory history, Consumer<Edit> edits) {
        for (ConfigMapCall update : updates(history)) {
            Commit commit = history.commit(update.version());
            edits.accept(new Edit(commit, commit.with(List.of())));
        }
    }

    /// An update has succeeded although it required another version.
    private static void ignored(RecordedHistory history, Consumer<Edit> edits) {
        for (ConfigMapCall update : updates(history)) {
            Intent real = update.intent();
            var older = new Intent(real.verb(), real.name(), real.expected() - 1, real.value());
            edits.accept(new Edit(update, update.with(older, Answer.OK)));
        }
    }

    private static void refused(RecordedHistory history, Consumer<Edit> edits) {
        for (ConfigMapCall update : updates(history)) {
            edits.accept(new Edit(update, update.with(update.intent(), Answer.REFUSED)));
        }
    }

    private static void shortList(RecordedHistory history, Consumer<Edit> edits) {
        for (ListAndWatch watch : history.all(ListAndWatch.class)) {
            for (String name : watch.items().keySet()) {
                var fewer = new HashMap<>(watch.items());
                fewer.remove(name);
                edits.accept(new Edit(watch, watch.with(fewer, watch.events())));
            }
        }
    }

    /// The last event stays, because a watch may end at any time.
    private static void droppedEvent(RecordedHistory history, Consumer<Edit> edits) {
        for (ListAndWatch watch : history.all(ListAndWatch.class)) {
            for (int i = 0; i < watch.events().size() - 1; i++) {
                var fewer = new ArrayList<>(watch.events());
                if (!fewer.remove(i).type().equals("BOOKMARK")) {
                    edits.accept(new Edit(watch, watch.with(watch.items(), fewer)));
                }
            }
        }
    }

    /// An allowed request is moved to just after the bound of the rule that forbids it.
    private static BiConsumer<RecordedHistory, Consumer<Edit>> late(TightenedRule rule) {
        return (history, edits) -> {
            for (RuleProbe probe : history.all(RuleProbe.class)) {
                Optional<Long> forbidden = RuleBoundCheck.forbiddenSince(probe, history);
                if (probe.rule() == rule && probe.allowed() && forbidden.isPresent()) {
                    long late = forbidden.get() + RuleBoundCheck.BOUND.toNanos() + 1;
                    var moved = new RuleProbe(rule, probe.gateway(), probe.number(), late, true);
                    edits.accept(new Edit(probe, moved));
                }
            }
        };
    }

    /// Another service gets one address or port of a stored one.
    private static void twin(RecordedHistory history, Consumer<Edit> edits) {
        for (StoredChange<Set<String>> real : ScarcityChecks.services(history).changes()) {
            for (String value : real.after().orElse(Set.of())) {
                String twin = "{\"spec\":{\"clusterIP\":\"" + value + "\"}}";
                edits.accept(Edit.alsoPutting(real.commit(), ScarcityChecks.SERVICES + "x", twin));
            }
        }
    }

    /// One more pod fits into the quota by itself, but not beside a stored one.
    private static void onePodMore(RecordedHistory history, Consumer<Edit> edits) {
        for (StoredChange<Integer> real : ScarcityChecks.pods(history).changes()) {
            real.after()
                    .map(cpus -> ScarcityClient.pod("x", ScarcityClient.MAX_CPUS - cpus + 1))
                    .map(pod -> pod.replace('\'', '"'))
                    .map(pod -> Edit.alsoPutting(real.commit(), ScarcityChecks.PODS + "x", pod))
                    .ifPresent(edits);
        }
    }
}
