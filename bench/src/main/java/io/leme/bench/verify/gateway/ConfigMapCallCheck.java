package io.leme.bench.verify.gateway;

import io.leme.bench.verify.GuaranteeViolation;
import io.leme.bench.verify.gateway.ConfigMapCall.Answer;
import io.leme.bench.verify.gateway.ConfigMapCall.Intent;
import io.leme.bench.verify.gateway.ConfigMapCall.Verb;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Checks that the requests for config maps are linearizable.
///
/// The store's revisions give the order of the writes, so no search is needed. Each request gets
/// the first revision that explains its answer and is not before that of any request that had
/// returned when it was sent. If any choice of revisions is valid, this least one is too.
final class ConfigMapCallCheck {
    static final String NAME = "linearizability";

    private final GatewayHistory history;
    private final ConfigMapRevisions revisions;
    private final List<GuaranteeViolation> violations = new ArrayList<>();

    /// The revision of each write that has taken effect.
    private final Map<ConfigMapCall, Long> effects = new HashMap<>();

    private ConfigMapCallCheck(GatewayHistory history) {
        this.history = history;
        this.revisions = new ConfigMapRevisions(history.committed().configMaps());
    }

    static List<GuaranteeViolation> violations(GatewayHistory history) {
        var check = new ConfigMapCallCheck(history);
        check.findWriters();
        check.placeCalls();
        return check.violations;
    }

    /// Each change was asked for by a request that was not refused, of the version that it
    /// replaces.
    private void findWriters() {
        Map<Intent, List<ConfigMapCall>> candidates =
                history.calls().stream()
                        .filter(call ->
                                call.answer() == Answer.OK || call.answer() == Answer.UNKNOWN)
                        .collect(Collectors.groupingBy(call -> effectOf(call.intent())));
        for (StoredChange<ConfigMapState> change : history.committed().configMaps()) {
            Optional<ConfigMapCall> writer =
                    candidates.getOrDefault(intentOf(change), List.of()).stream()
                            .min(
                                    Comparator.comparing(ConfigMapCall::answer)
                                            .thenComparingLong(ConfigMapCall::invoked));
            if (writer.isPresent()) {
                effects.put(writer.get(), change.revision());
            } else if (!change.name().equals("kube-root-ca.crt")) {
                violations.add(
                        new GuaranteeViolation(
                                NAME,
                                change.nanos(),
                                "no request explains %s after %s"
                                        .formatted(change, revisions.before(change))));
            }
        }
    }

    /// Deletions of one version can't be told apart.
    private static Intent effectOf(Intent intent) {
        return intent.verb() == Verb.DELETE
                ? new Intent(intent.verb(), intent.name(), intent.expected(), "")
                : intent;
    }

    private Intent intentOf(StoredChange<ConfigMapState> change) {
        long replaced = revisions.before(change).map(ConfigMapState::version).orElse(0L);
        Verb writes = replaced == 0 ? Verb.CREATE : Verb.UPDATE;
        return new Intent(
                change.state().isPresent() ? writes : Verb.DELETE,
                change.name(),
                replaced,
                change.state().map(ConfigMapState::value).orElse(""));
    }

    private void placeCalls() {
        NavigableMap<Long, Long> revisionsByReturn = new TreeMap<>();
        long least = 0;
        for (ConfigMapCall call :
                history.calls().stream()
                        .sorted(Comparator.comparingLong(ConfigMapCall::invoked))
                        .toList()) {
            Map<Long, Long> earlier = revisionsByReturn.headMap(call.invoked());
            least = earlier.values().stream().reduce(least, Math::max);
            earlier.clear();
            OptionalLong revision = place(call, least);
            if (revision.isEmpty()) {
                violations.add(
                        new GuaranteeViolation(
                                NAME,
                                call.returned(),
                                "no revision from %d on explains %s".formatted(least, call)));
            } else if (call.answer() != Answer.UNKNOWN) {
                revisionsByReturn.merge(call.returned(), revision.getAsLong(), Math::max);
            }
        }
    }

    private OptionalLong place(ConfigMapCall call, long least) {
        String name = call.intent().name();
        return switch (call.answer()) {
            case OK -> placeSuccess(call, least);
            case UNKNOWN ->
                    effects.containsKey(call) ? placeWrite(call, least) : OptionalLong.of(least);
            case REFUSED -> OptionalLong.of(least);
            case NOT_FOUND -> revisions.first(least, all -> !all.containsKey(name));
            case ALREADY_EXISTS -> revisions.first(least, all -> all.containsKey(name));
            case CONFLICT ->
                    revisions.first(
                            least,
                            all ->
                                    all.containsKey(name)
                                            && all.get(name).version() != call.intent().expected());
        };
    }

    private OptionalLong placeSuccess(ConfigMapCall call, long least) {
        String name = call.intent().name();
        return switch (call.intent().verb()) {
            case GET ->
                    revisions.first(
                            least, all -> Objects.equals(all.get(name), call.read().get(name)));
            case LIST ->
                    call.version() >= least && revisions.at(call.version()).equals(call.read())
                            ? OptionalLong.of(call.version())
                            : OptionalLong.empty();
            case CREATE, UPDATE ->
                    effects.getOrDefault(call, 0L) == call.version()
                            ? placeWrite(call, least)
                            : OptionalLong.empty();
            case DELETE -> placeWrite(call, least);
        };
    }

    private OptionalLong placeWrite(ConfigMapCall call, long least) {
        long revision = effects.getOrDefault(call, 0L);
        return revision > least ? OptionalLong.of(revision) : OptionalLong.empty();
    }
}
