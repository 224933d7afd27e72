package io.leme.bench.verify.recording;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.RangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The observations of clients, and the keys at each revision.
public final class RecordedHistory {
    private final RangeResponse base;
    private final List<Record> observations;
    private final Map<Class<?>, List<Record>> byType;
    private final List<Commit> commits;
    private final NavigableMap<ByteString, NavigableMap<Long, Event>> versions =
            new TreeMap<>(KeySpan.ORDER);

    /// The events of one revision. A namespace has none in the revisions that others have made.
    ///
    /// @param receivedNanos when the watch that records all revisions got them
    public record Commit(long revision, List<Event> events, long receivedNanos) {
        public Commit with(List<Event> others) {
            return new Commit(revision, others, receivedNanos);
        }
    }

    /// A request to compact the store, which may take effect whatever its outcome.
    public record Compaction(long revision, long invoked, boolean answered) {}

    /// Replaces one observation with any number of others.
    public record Edit(Record observation, List<Record> replacement) {
        public Edit(Record observation, Record... replacement) {
            this(observation, List.of(replacement));
        }

        public static Edit alsoPutting(Commit commit, String key, String value) {
            var kv = KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key));
            kv.setValue(ByteString.copyFromUtf8(value)).setModRevision(commit.revision);
            var events = new ArrayList<>(commit.events);
            events.add(Event.newBuilder().setKv(kv).build());
            return new Edit(commit, commit.with(events));
        }
    }

    /// All checks of a campaign.
    public interface Checks {
        List<GuaranteeViolation> violations(RecordedHistory history);
    }

    /// @param base all keys before the clients began
    /// @param observations among them a commit for each revision after the base, in order
    public RecordedHistory(RangeResponse base, List<Record> observations) {
        this.base = base;
        this.observations = List.copyOf(observations);
        this.byType = observations.stream().collect(Collectors.groupingBy(Record::getClass));
        this.commits = all(Commit.class);
        for (KeyValue kv : base.getKvsList()) {
            addVersion(baseRevision(), Event.newBuilder().setKv(kv).build());
        }
        for (Commit commit : commits) {
            commit.events().forEach(event -> addVersion(commit.revision(), event));
        }
    }

    private void addVersion(long revision, Event event) {
        versions.computeIfAbsent(event.getKv().getKey(), _ -> new TreeMap<>()).put(revision, event);
    }

    /// The observations of one type, in the order in which they were recorded.
    public <T extends Record> List<T> all(Class<T> type) {
        return byType.getOrDefault(type, List.of()).stream().map(type::cast).toList();
    }

    RecordedHistory with(Edit edit) {
        var edited = new ArrayList<>(observations);
        int place = edited.indexOf(edit.observation());
        edited.remove(place);
        edited.addAll(place, edit.replacement());
        return new RecordedHistory(base, edited);
    }

    public long baseRevision() {
        return base.getHeader().getRevision();
    }

    public long lastRevision() {
        return baseRevision() + commits.size();
    }

    public Commit commit(long revision) {
        return commits.get(Math.toIntExact(revision - baseRevision() - 1));
    }

    /// The commits that have events.
    public List<Commit> changes() {
        return commits.stream().filter(commit -> !commit.events().isEmpty()).toList();
    }

    /// The keys at a revision, in their order.
    public List<KeyValue> at(long revision, KeySpan span) {
        var found = new ArrayList<KeyValue>();
        for (NavigableMap<Long, Event> ofKey : span.select(versions).values()) {
            Map.Entry<Long, Event> latest = ofKey.floorEntry(revision);
            if (latest != null && latest.getValue().getType() == Event.EventType.PUT) {
                found.add(latest.getValue().getKv());
            }
        }
        return found;
    }

    public Optional<KeyValue> at(long revision, ByteString key) {
        return at(revision, KeySpan.of(key)).stream().findFirst();
    }

    /// The highest revision that a compaction may have reached by that time.
    public long compactedBy(long nanos) {
        return all(Compaction.class).stream()
                .filter(each -> each.invoked() - nanos < 0)
                .mapToLong(Compaction::revision)
                .reduce(0, Math::max);
    }
}
