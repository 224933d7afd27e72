package io.leme.client.fake;

import com.google.protobuf.ByteString;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.Event.EventType;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.ResponseHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// Keys, revisions and history, as far as the tests of the client need them. The members of a fake
/// cluster share one.
public final class FakeStore {
    private final TreeMap<String, KeyValue> keys = new TreeMap<>();
    private final List<Event> history = new ArrayList<>();
    private final List<Runnable> watching = new CopyOnWriteArrayList<>();
    private long revision = 1;
    private long compacted;
    private volatile long clusterId = 1;

    /// Puts all pairs of `key`, `value` in one revision.
    public synchronized long put(String... pairs) {
        revision++;
        for (int i = 0; i < pairs.length; i += 2) {
            KeyValue old = keys.get(pairs[i]);
            KeyValue put =
                    KeyValue.newBuilder()
                            .setKey(ByteString.copyFromUtf8(pairs[i]))
                            .setValue(ByteString.copyFromUtf8(pairs[i + 1]))
                            .setCreateRevision(old == null ? revision : old.getCreateRevision())
                            .setModRevision(revision)
                            .setVersion(old == null ? 1 : old.getVersion() + 1)
                            .build();
            keys.put(pairs[i], put);
            history.add(Event.newBuilder().setKv(put).build());
        }
        watching.forEach(Runnable::run);
        return revision;
    }

    public synchronized long delete(String key) {
        if (keys.remove(key) != null) {
            revision++;
            KeyValue gone =
                    KeyValue.newBuilder()
                            .setKey(ByteString.copyFromUtf8(key))
                            .setModRevision(revision)
                            .build();
            history.add(Event.newBuilder().setType(EventType.DELETE).setKv(gone).build());
            watching.forEach(Runnable::run);
        }
        return revision;
    }

    /// Loses all keys and revisions, and goes on as this cluster.
    public synchronized void reset(long cluster) {
        keys.clear();
        history.clear();
        revision = 1;
        clusterId = cluster;
    }

    public synchronized void compact(long compactRevision) {
        compacted = compactRevision;
    }

    public synchronized long revision() {
        return revision;
    }

    synchronized long compacted() {
        return compacted;
    }

    /// The keys of a range as they were at a revision; 0 for the latest.
    synchronized List<KeyValue> range(String start, String end, long at) {
        TreeMap<String, KeyValue> then = new TreeMap<>();
        for (Event event : history) {
            if (at == 0 || event.getKv().getModRevision() <= at) {
                then.compute(
                        event.getKv().getKey().toStringUtf8(),
                        (key, old) -> event.getType() == EventType.PUT ? event.getKv() : null);
            }
        }
        return List.copyOf(then.subMap(start, end.isEmpty() ? start + '\0' : end).values());
    }

    /// Events of the keys with a prefix, from a revision on.
    synchronized List<Event> since(long from, String prefix) {
        return history.stream()
                .filter(event -> event.getKv().getModRevision() >= from)
                .filter(event -> event.getKv().getKey().toStringUtf8().startsWith(prefix))
                .toList();
    }

    synchronized void watch(Runnable changed) {
        watching.add(changed);
    }

    synchronized void unwatch(Runnable changed) {
        watching.remove(changed);
    }

    ResponseHeader header() {
        return ResponseHeader.newBuilder()
                .setClusterId(clusterId)
                .setMemberId(2)
                .setRevision(revision())
                .setRaftTerm(3)
                .build();
    }
}
