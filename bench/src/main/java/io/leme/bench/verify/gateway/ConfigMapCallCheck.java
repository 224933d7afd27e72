package io.leme.bench.verify.gateway;

import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.gateway.ConfigMapCall.Answer;
import io.leme.bench.verify.gateway.ConfigMapCall.Intent;
import io.leme.bench.verify.gateway.ConfigMapCall.Verb;
import io.leme.bench.verify.gateway.ObjectRevisions.StoredChange;
import io.leme.bench.verify.recording.RecordedHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Checks that the requests for config maps are linearizable.
///
/// The store's revisions give the order of the writes, so no search is needed. Each request gets
/// the first revision that explains its answer and is not before that of any request that had
/// returned when it was sent. If any choice of revisions is valid, this least one is too.
final class ConfigMapCallCheck {
    private final List<ConfigMapCall> calls;
    private final ObjectRevisions<ConfigMapState> revisions;
    private final List<GuaranteeViolation> violations = new ArrayList<>();

    /// The revision of each write that has taken effect.
    private final Map<ConfigMapCall, Long> effects = new HashMap<>();

    ConfigMapCallCheck(RecordedHistory history, ObjectRevisions<ConfigMapState> revisions) {
        this.calls =
                history.all(ConfigMapCall.class).stream()
                        .sorted(Comparator.comparingLong(ConfigMapCall::invoked))
                        .toList();
        this.revisions = revisions;
    }

    List<GuaranteeViolation> run() {
        findWriters();
        placeCalls();
        return violations;
    }

    /// Each change was asked for by a request that was not refused, of the version that it
    /// replaces.
    private void findWriters() {
        // Of equal requests, the first that has succeeded is the writer, or else the first.
        Map<Intent, ConfigMapCall> writers = new HashMap<>();
        for (Answer answer : List.of(Answer.OK, Answer.UNKNOWN)) {
            calls.stream()
                    .filter(call -> call.answer() == answer)
                    .forEach(call -> writers.putIfAbsent(effectOf(call.intent()), call));
        }
        for (StoredChange<ConfigMapState> change : revisions.changes()) {
            ConfigMapCall writer = writers.get(intentOf(change));
            if (writer != null) {
                effects.put(writer, change.revision());
            } else if (!change.name().equals("kube-root-ca.crt")) {
                violations.add(change.breaks(Guarantee.LINEARIZABILITY, "no request explains it"));
            }
        }
    }

    /// Deletions of one version can't be told apart.
    private static Intent effectOf(Intent intent) {
        return intent.verb() == Verb.DELETE
                ? new Intent(intent.verb(), intent.name(), intent.expected(), "")
                : intent;
    }

    private static Intent intentOf(StoredChange<ConfigMapState> change) {
        long replaced = change.before().map(ConfigMapState::version).orElse(0L);
        Verb writes = replaced == 0 ? Verb.CREATE : Verb.UPDATE;
        return new Intent(
                change.after().isPresent() ? writes : Verb.DELETE,
                change.name(),
                replaced,
                change.after().map(ConfigMapState::value).orElse(""));
    }

    private void placeCalls() {
        NavigableMap<Long, Long> revisionsByReturn = new TreeMap<>();
        long least = 0;
        for (ConfigMapCall call : calls) {
            Map<Long, Long> earlier = revisionsByReturn.headMap(call.invoked());
            least = earlier.values().stream().reduce(least, Math::max);
            earlier.clear();
            OptionalLong revision = place(call, least);
            if (revision.isEmpty()) {
                String text = "no revision from %d on explains %s";
                violations.add(
                        Guarantee.LINEARIZABILITY.broken(call.returned(), text, least, call));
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
            case CONFLICT -> revisions.first(least, all -> conflicts(call.intent(), all.get(name)));
        };
    }

    private static boolean conflicts(Intent intent, @Nullable ConfigMapState stored) {
        return stored != null && stored.version() != intent.expected();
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
