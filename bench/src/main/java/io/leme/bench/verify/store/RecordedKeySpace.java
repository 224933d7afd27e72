package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The keys at each revision of a history, by its events.
final class RecordedKeySpace {
    private final NavigableMap<ByteString, NavigableMap<Long, Event>> versions =
            new TreeMap<>(KeySpan.ORDER);

    RecordedKeySpace(History history) {
        for (KeyValue kv : history.base().getKvsList()) {
            add(history.baseRevision(), Event.newBuilder().setKv(kv).build());
        }
        for (Commit commit : history.commits()) {
            commit.events().forEach(event -> add(commit.revision(), event));
        }
    }

    private void add(long revision, Event event) {
        versions.computeIfAbsent(event.getKv().getKey(), _ -> new TreeMap<>()).put(revision, event);
    }

    /// In the order of keys.
    List<KeyValue> at(long revision, KeySpan span) {
        var found = new ArrayList<KeyValue>();
        for (NavigableMap<Long, Event> ofKey : span.select(versions).values()) {
            Map.Entry<Long, Event> latest = ofKey.floorEntry(revision);
            if (latest != null && latest.getValue().getType() == Event.EventType.PUT) {
                found.add(latest.getValue().getKv());
            }
        }
        return found;
    }

    Optional<KeyValue> at(long revision, ByteString key) {
        return at(revision, KeySpan.of(key)).stream().findFirst();
    }
}
