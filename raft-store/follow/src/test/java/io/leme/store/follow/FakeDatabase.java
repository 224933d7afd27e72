package io.leme.store.follow;

import com.google.protobuf.ByteString;
import io.leme.common.digest.Digests;
import io.leme.store.base.ArrayOutput;
import io.leme.store.base.Bytes;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.offline.bolt.BoltWriter;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.AlarmMember;
import io.leme.wire.rpc.AlarmType;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;

/// The replicated state of an etcd cluster. It shares no code with the store's key space.
final class FakeDatabase {
    /// Gets a value that is too large for a standby.
    static final String LARGE_KEY = "large";

    final Set<AlarmMember> alarms = new LinkedHashSet<>();

    /// The granted seconds by id.
    final Map<Long, Long> leases = new TreeMap<>();

    /// Alarms that are listed, but have no effect.
    final Set<AlarmMember> ignored = new HashSet<>();

    FakeRevision head;
    long compacted = -1;
    long authRevision = 1;
    long term = 2;
    long index = 4;

    FakeDatabase(FakeRevision head) {
        this.head = head;
    }

    FakeDatabase copy() {
        var copy = new FakeDatabase(head);
        copy.alarms.addAll(alarms);
        copy.leases.putAll(leases);
        copy.compacted = compacted;
        copy.authRevision = authRevision;
        copy.term = term;
        copy.index = index;
        return copy;
    }

    boolean hasLargeValue() {
        return head.keys.containsKey(LARGE_KEY);
    }

    boolean isCorrupt() {
        return alarms.stream()
                .anyMatch(
                        alarm -> alarm.getAlarm() == AlarmType.CORRUPT && !ignored.contains(alarm));
    }

    /// @param revision 0 for the latest
    FakeRevision read(long revision) {
        if (revision > head.number) {
            throw new StoreErrorException(StoreError.FUTURE_REVISION);
        }
        if (revision > 0 && revision < compacted) {
            throw new StoreErrorException(StoreError.COMPACTED);
        }
        return revision > 0 ? head.at(revision) : head;
    }

    /// A row of etcd's bucket `key`.
    private record Stored(long revision, int sub, boolean tombstone, KeyValue kv) {
        byte[] key() {
            ByteBuffer key = ByteBuffer.allocate(tombstone ? 18 : 17);
            key.putLong(revision).put((byte) '_').putLong(sub);
            return (tombstone ? key.put((byte) 't') : key).array();
        }

        byte[] value() {
            return (tombstone ? kv.toBuilder().clearModRevision().build() : kv).toByteArray();
        }
    }

    /// A bump is a version of the empty key.
    private List<Stored> rows() {
        Collection<KeyValue> kept = head.at(compacted).keys.values();
        List<Stored> rows = new ArrayList<>();
        for (FakeRevision each : head.since(2)) {
            if (each.isBump()) {
                rows.removeIf(row -> row.kv.getKey().isEmpty());
                rows.add(new Stored(each.number, 0, false, KeyValue.getDefaultInstance()));
            }
            for (int sub = 0; sub < each.events.size(); sub++) {
                Event event = each.events.get(sub);
                if (each.number >= compacted || kept.contains(event.getKv())) {
                    boolean tombstone = event.getType() == Event.EventType.DELETE;
                    rows.add(new Stored(each.number, sub, tombstone, event.getKv()));
                }
            }
        }
        return rows;
    }

    /// Of the compacted rows, etcd hashes those that a compaction at `at` would keep, or all if it
    /// would keep none. Its index overlooks a key that `at` deletes and creates again.
    int hash(FakeRevision at) {
        Map<String, KeyValue> keep = new TreeMap<>(at.keys);
        at.events.stream()
                .filter(event -> event.getType() == Event.EventType.DELETE)
                .forEach(event -> keep.remove(event.getKv().getKey().toStringUtf8()));
        if (at.since(2).stream().anyMatch(FakeRevision::isBump)) {
            keep.put("", KeyValue.getDefaultInstance());
        }
        var checksum = new CRC32C();
        checksum.update("key".getBytes(StandardCharsets.UTF_8));
        for (Stored row : rows()) {
            boolean kept = !row.tombstone && (keep.isEmpty() || keep.containsValue(row.kv));
            if (row.revision <= at.number && (row.revision > compacted || kept)) {
                checksum.update(row.key());
                checksum.update(row.value());
            }
        }
        return (int) checksum.getValue();
    }

    /// A bbolt file with its checksum.
    ByteString snapshot() {
        List<BoltWriter.Row> keys =
                rows().stream()
                        .map(row ->
                                BoltWriter.Row.of(Bytes.wrap(row.key()), Bytes.wrap(row.value())))
                        .toList();
        Bytes compaction = Bytes.wrap(new Stored(compacted, 0, false, null).key());
        List<BoltWriter.Row> meta = new ArrayList<>();
        meta.add(row("consistent_index", Bytes.fixed64(index)));
        if (compacted > 0) {
            meta.add(row("finishedCompactRev", compaction));
            meta.add(row("scheduledCompactRev", compaction));
        }
        meta.add(row("term", Bytes.fixed64(term)));
        Map<String, BoltWriter.Rows> buckets = new HashMap<>();
        buckets.put("key", keys::forEach);
        buckets.put("meta", meta::forEach);
        buckets.put("auth", sink -> sink.accept(row("authRevision", Bytes.fixed64(authRevision))));
        buckets.put("lease", sink -> leases.forEach((id, ttl) -> sink.accept(lease(id, ttl))));
        var file = new ByteArrayOutputStream(1 << 16);
        try {
            BoltWriter.measure(buckets).writeTo(file);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        file.writeBytes(Digests.sha256().digest(file.toByteArray()));
        return ByteString.copyFrom(file.toByteArray());
    }

    private static BoltWriter.Row row(String key, Bytes value) {
        return BoltWriter.Row.of(Bytes.utf8(key), value);
    }

    /// A message with the fields id (1) and seconds (2).
    private static BoltWriter.Row lease(long id, long ttlSeconds) {
        var message = new ArrayOutput(16);
        LongStream.of(1 << 3, id, 2 << 3, ttlSeconds).forEach(message::varint);
        return BoltWriter.Row.of(Bytes.fixed64(id), message.toBytes());
    }
}
