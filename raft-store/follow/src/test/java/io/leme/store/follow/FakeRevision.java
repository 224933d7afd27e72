package io.leme.store.follow;

import com.google.protobuf.ByteString;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// A revision of a [FakeDatabase], with all that led to it. The histories of a restored or split
/// cluster share their common beginning, which tells for certain whether one continues another.
final class FakeRevision {
    final FakeRevision parent;
    final long number;

    /// Empty for the first revision, and for a bump.
    final List<Event> events = new ArrayList<>();

    final NavigableMap<String, KeyValue> keys = new TreeMap<>();

    /// The cluster that has committed it, and the position in its log.
    long clusterId;

    long term;
    long index;

    FakeRevision(FakeRevision parent, long number) {
        this.parent = parent;
        this.number = number;
        if (parent != null) {
            keys.putAll(parent.keys);
        }
    }

    void put(String key, ByteString value) {
        KeyValue old = keys.get(key);
        KeyValue kv =
                named(key)
                        .setValue(value)
                        .setCreateRevision(old == null ? number : old.getCreateRevision())
                        .setVersion(old == null ? 1 : old.getVersion() + 1)
                        .build();
        keys.put(key, kv);
        events.add(Event.newBuilder().setKv(kv).build());
    }

    void delete(String key) {
        if (keys.remove(key) != null) {
            events.add(
                    Event.newBuilder().setType(Event.EventType.DELETE).setKv(named(key)).build());
        }
    }

    private KeyValue.Builder named(String key) {
        return KeyValue.newBuilder().setKey(ByteString.copyFromUtf8(key)).setModRevision(number);
    }

    boolean isBump() {
        return parent != null && events.isEmpty();
    }

    /// The last one of this history that is not above `revision`.
    FakeRevision at(long revision) {
        FakeRevision found = this;
        while (found.number > revision && found.parent != null) {
            found = found.parent;
        }
        return found;
    }

    boolean continues(FakeRevision earlier) {
        return at(earlier.number).equals(earlier);
    }

    /// The history from `first` on, oldest first.
    List<FakeRevision> since(long first) {
        List<FakeRevision> found = new ArrayList<>();
        for (FakeRevision each = this; each != null && each.number >= first; each = each.parent) {
            found.add(each);
        }
        return found.reversed();
    }
}
