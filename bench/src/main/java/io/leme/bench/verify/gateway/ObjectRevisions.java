package io.leme.bench.verify.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The stored objects below one prefix, at each revision of a history.
///
/// @param <T> what the checks need of an object
final class ObjectRevisions<T> {
    private final String prefix;
    private final BiFunction<JsonNode, Long, T> reader;
    private final Map<String, T> current = new HashMap<>();
    private final NavigableMap<Long, Map<String, T>> states = new TreeMap<>();
    private final List<StoredChange<T>> changes = new ArrayList<>();

    /// A write or a deletion that the store has committed.
    record StoredChange<T>(Commit commit, String name, Optional<T> before, Optional<T> after) {
        long revision() {
            return commit.revision();
        }

        GuaranteeViolation breaks(Guarantee guarantee, String text) {
            String format = "at revision %d, %s changed from %s to %s: %s";
            long nanos = commit.receivedNanos();
            return guarantee.broken(nanos, format, revision(), name, before, after, text);
        }
    }

    /// @param reader gets an object and its version
    ObjectRevisions(RecordedHistory history, String prefix, BiFunction<JsonNode, Long, T> reader) {
        this.prefix = prefix;
        this.reader = reader;
        KeySpan span = KeySpan.ofPrefix(prefix);
        history.at(history.baseRevision(), span).forEach(this::put);
        states.put(0L, Map.copyOf(current));
        for (Commit commit : history.changes()) {
            for (Event event : commit.events()) {
                if (span.contains(event.getKv().getKey())) {
                    apply(commit, event);
                }
            }
        }
    }

    private void apply(Commit commit, Event event) {
        String name = nameOf(event.getKv());
        Optional<T> before = Optional.ofNullable(current.remove(name));
        if (event.getType() == Event.EventType.PUT) {
            put(event.getKv());
        }
        changes.add(
                new StoredChange<>(commit, name, before, Optional.ofNullable(current.get(name))));
        states.put(commit.revision(), Map.copyOf(current));
    }

    private void put(KeyValue kv) {
        JsonNode object = ApiAnswer.parse(kv.getValue().toStringUtf8());
        current.put(nameOf(kv), reader.apply(object, kv.getModRevision()));
    }

    private String nameOf(KeyValue kv) {
        return kv.getKey().toStringUtf8().substring(prefix.length());
    }

    /// In the order of their revisions.
    List<StoredChange<T>> changes() {
        return changes;
    }

    /// The objects by their names.
    Map<String, T> at(long revision) {
        return Objects.requireNonNull(states.floorEntry(revision)).getValue();
    }

    /// The first revision from `least` on at which a condition holds.
    OptionalLong first(long least, Predicate<Map<String, T>> condition) {
        return Stream.concat(Stream.of(least), states.tailMap(least, false).keySet().stream())
                .filter(revision -> condition.test(at(revision)))
                .mapToLong(Long::longValue)
                .findFirst();
    }
}
