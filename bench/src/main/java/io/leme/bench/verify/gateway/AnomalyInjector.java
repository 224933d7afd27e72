package io.leme.bench.verify.gateway;

import io.leme.bench.verify.gateway.ConfigMapCall.Answer;
import io.leme.bench.verify.gateway.ConfigMapCall.Intent;
import io.leme.bench.verify.gateway.ConfigMapCall.Verb;
import io.leme.bench.verify.gateway.GatewayHistory.Committed;
import io.leme.bench.verify.gateway.ListAndWatch.SeenEvent;
import io.leme.bench.verify.gateway.TightenedRule.RuleProbe;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/// Creates the altered histories of [GatewayAnomaly]. A result is empty if the history has no
/// suitable operation.
record AnomalyInjector(GatewayHistory history, RandomGenerator random) {
    /// A get that is sent after an update has returned the version before it.
    Optional<GatewayHistory> staleRead() {
        var revisions = new ConfigMapRevisions(history.committed().configMaps());
        return anyUpdate()
                .map(update -> {
                    String name = update.intent().name();
                    ConfigMapState old =
                            Objects.requireNonNull(revisions.at(update.version() - 1).get(name));
                    var get =
                            new ConfigMapCall(
                                    new Intent(Verb.GET, name, 0, ""),
                                    update.returned() + 1,
                                    update.returned() + 2,
                                    Answer.OK,
                                    0,
                                    Map.of(name, old));
                    return withCalls(replaced(history.calls(), update, List.of(update, get)));
                });
    }

    /// An acknowledged update is not in the store.
    Optional<GatewayHistory> lostUpdate() {
        Committed stored = history.committed();
        return anyUpdate()
                .map(update ->
                        with(
                                new Committed(
                                        stored.configMaps().stream()
                                                .filter(each -> each.revision() != update.version())
                                                .toList(),
                                        stored.services(),
                                        stored.pods())));
    }

    /// An update has succeeded although it required another version.
    Optional<GatewayHistory> ignoredVersion() {
        return anyUpdate()
                .map(update -> {
                    Intent real = update.intent();
                    return withCall(
                            update,
                            new Intent(real.verb(), real.name(), real.expected() - 1, real.value()),
                            update.answer());
                });
    }

    Optional<GatewayHistory> refusedButWritten() {
        return anyUpdate().map(update -> withCall(update, update.intent(), Answer.REFUSED));
    }

    Optional<GatewayHistory> incompleteList() {
        return any(history.watches(), watch -> !watch.items().isEmpty())
                .map(watch -> {
                    Map<String, ConfigMapState> fewer = new TreeMap<>(watch.items());
                    fewer.remove(Collections.min(fewer.keySet()));
                    return withWatch(watch, fewer, watch.events());
                });
    }

    /// The last event stays, because a watch may end at any time.
    Optional<GatewayHistory> droppedEvent() {
        return any(history.watches(), watch -> !droppable(watch).isEmpty())
                .flatMap(watch ->
                        any(droppable(watch), _ -> true)
                                .map(event ->
                                        withWatch(
                                                watch,
                                                watch.items(),
                                                replaced(watch.events(), event, List.of()))));
    }

    private static List<SeenEvent> droppable(ListAndWatch watch) {
        return watch.events().stream()
                .limit(Math.max(0, watch.events().size() - 1))
                .filter(each -> !each.type().equals("BOOKMARK"))
                .toList();
    }

    /// An allowed request is moved to just after the bound of the rule that forbids it.
    Optional<GatewayHistory> lateProbe(TightenedRule rule) {
        return any(
                        history.probes(),
                        each ->
                                each.rule() == rule
                                        && each.allowed()
                                        && RuleBoundCheck.firstAgainst(each, history).isPresent())
                .map(probe -> {
                    long late =
                            RuleBoundCheck.firstAgainst(probe, history).orElseThrow().acknowledged()
                                    + RuleBoundCheck.BOUND.toNanos()
                                    + 1;
                    var moved = new RuleProbe(rule, probe.gateway(), probe.number(), late, true);
                    return new GatewayHistory(
                            history.committed(),
                            history.calls(),
                            history.watches(),
                            history.tightenings(),
                            replaced(history.probes(), probe, List.of(moved)));
                });
    }

    /// Another service gets one address or port of a stored one.
    Optional<GatewayHistory> valueGivenTwice() {
        Committed stored = history.committed();
        return any(stored.services(), each -> each.state().isPresent())
                .map(change -> {
                    Optional<Set<String>> one =
                            any(List.copyOf(change.state().orElseThrow()), _ -> true).map(Set::of);
                    var twin = new StoredChange<>(change.revision(), change.nanos(), "twin", one);
                    return with(
                            new Committed(
                                    stored.configMaps(),
                                    replaced(stored.services(), change, List.of(change, twin)),
                                    stored.pods()));
                });
    }

    /// One more pod fits into the quota by itself, but not beside a stored one.
    Optional<GatewayHistory> exceededQuota() {
        Committed stored = history.committed();
        return any(stored.pods(), each -> each.state().isPresent())
                .map(change -> {
                    var more =
                            new StoredChange<>(
                                    change.revision(),
                                    change.nanos(),
                                    "more",
                                    change.state().map(cpus -> GatewayHistory.MAX_CPUS - cpus + 1));
                    return with(
                            new Committed(
                                    stored.configMaps(),
                                    stored.services(),
                                    replaced(stored.pods(), change, List.of(change, more))));
                });
    }

    private Optional<ConfigMapCall> anyUpdate() {
        return any(
                history.calls(),
                call -> call.intent().verb() == Verb.UPDATE && call.answer() == Answer.OK);
    }

    private <T> Optional<T> any(List<T> all, Predicate<T> suits) {
        List<T> suitable = all.stream().filter(suits).toList();
        return suitable.isEmpty()
                ? Optional.empty()
                : Optional.of(suitable.get(random.nextInt(suitable.size())));
    }

    private static <T> List<T> replaced(List<T> all, T old, List<T> replacement) {
        return all.stream()
                .flatMap(each -> each.equals(old) ? replacement.stream() : Stream.of(each))
                .toList();
    }

    private GatewayHistory withCall(ConfigMapCall call, Intent intent, Answer answer) {
        var forged =
                new ConfigMapCall(
                        intent,
                        call.invoked(),
                        call.returned(),
                        answer,
                        call.version(),
                        call.read());
        return withCalls(replaced(history.calls(), call, List.of(forged)));
    }

    private GatewayHistory withCalls(List<ConfigMapCall> calls) {
        return new GatewayHistory(
                history.committed(),
                calls,
                history.watches(),
                history.tightenings(),
                history.probes());
    }

    private GatewayHistory withWatch(
            ListAndWatch watch, Map<String, ConfigMapState> items, List<SeenEvent> events) {
        var forged = new ListAndWatch(watch.nanos(), watch.color(), watch.version(), items, events);
        return new GatewayHistory(
                history.committed(),
                history.calls(),
                replaced(history.watches(), watch, List.of(forged)),
                history.tightenings(),
                history.probes());
    }

    private GatewayHistory with(Committed committed) {
        return new GatewayHistory(
                committed,
                history.calls(),
                history.watches(),
                history.tightenings(),
                history.probes());
    }
}
