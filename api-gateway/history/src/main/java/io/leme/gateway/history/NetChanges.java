package io.leme.gateway.history;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.client.kv.ByteSequence;
import io.leme.client.kv.KeyRange;
import io.leme.client.kv.KeyValue;
import io.leme.client.kv.RangeResult;
import io.leme.gateway.history.RegistryKeys.ObjectKey;
import io.leme.gateway.history.diff.DiffLimits;
import io.leme.gateway.history.diff.Differences;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.codec.TreeCost;
import io.leme.machinery.memory.RequestMemory;
import io.leme.machinery.memory.TimeSlice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the objects that differ between two revisions. It compares the keys of both states, so its
/// work depends on the number of objects, and not on how often they have changed.
///
/// Threads: that of the request.
final class NetChanges {
    private static final int KEYS_PER_READ = 5000;
    private static final int MAX_SCANNED_KEYS = 1_000_000;
    private static final int MAX_QUESTIONS = 5000;
    private static final int MAX_DIFFERING_KEYS = 50_000;
    private static final int MAX_COMPARED_OBJECTS = 5000;
    private static final int MAX_READ_BYTES = 64 << 20;
    private static final int MAX_ITEMS = 1000;
    private static final int MAX_RESPONSE_BYTES = 4 << 20;
    private static final int KEY_BYTES = 500;

    /// Most of their changes are heartbeats, which must not use up the limits before other objects.
    private static final Set<String> READ_LAST = Set.of("leases", "events", "nodes");

    private final HistorySources sources;
    private final StoreHistory store;
    private final HistoryCaller caller = HistoryCaller.current();
    private final VisibleKeys keys;
    private final long from;
    private final long to;
    private final List<Candidate> candidates = new ArrayList<>();
    private final List<ObjectNode> items = new ArrayList<>();
    private final TimeSlice slice = new TimeSlice();
    private long scannedKeys;
    private long readBytes;
    private long responseBytes;
    private int heartbeats;
    private boolean truncated;

    /// A key that differs, and whether the caller sees it in each of the two states.
    private record Candidate(ObjectKey key, boolean existed, boolean exists) {}

    NetChanges(HistorySources sources, ObjectSelection selection, long from, long to) {
        this.sources = sources;
        this.store = new StoreHistory(sources);
        this.keys = new VisibleKeys(sources, selection, caller);
        this.from = from;
        this.to = to;
    }

    /// Sets the fields `items`, `heartbeats` and `truncated`.
    void writeTo(ObjectNode status) {
        RequestMemory.requireWorkspace(ChangeListReader.WORKSPACE_BYTES);
        for (KeyRange each : keys.ranges()) {
            scan(each);
        }
        candidates.sort(
                Comparator.comparing(each -> READ_LAST.contains(each.key().resource().resource())));
        for (int i = 0; i < candidates.size(); i++) {
            if (i >= MAX_COMPARED_OBJECTS
                    || readBytes >= MAX_READ_BYTES
                    || items.size() >= MAX_ITEMS
                    || responseBytes >= MAX_RESPONSE_BYTES) {
                truncated = true;
                break;
            }
            compare(candidates.get(i));
        }
        status.putArray("items").addAll(items);
        status.put("heartbeats", heartbeats).put("truncated", truncated);
    }

    private void scan(KeyRange range) {
        KeyRange rest = range;
        while (!truncated) {
            RangeResult then = store.keys(rest, from, KEYS_PER_READ);
            RangeResult now = store.keys(rest, to, KEYS_PER_READ);
            scannedKeys += then.kvs().size() + now.kvs().size();
            // Both states are known up to the earlier of the keys at which they were cut off.
            Optional<ByteSequence> end =
                    Stream.of(then, now)
                            .filter(RangeResult::more)
                            .map(each -> each.kvs().getLast().key())
                            .min(Comparator.naturalOrder());
            collect(versions(then, end), versions(now, end));
            if (end.isEmpty()) {
                return;
            }
            rest = range.after(end.get());
            truncated |= scannedKeys >= MAX_SCANNED_KEYS;
        }
    }

    private static Map<ByteSequence, Long> versions(RangeResult state, Optional<ByteSequence> end) {
        return state.kvs().stream()
                .takeWhile(each -> end.map(last -> each.key().compareTo(last) <= 0).orElse(true))
                .collect(Collectors.toMap(KeyValue::key, KeyValue::modRevision));
    }

    private void collect(Map<ByteSequence, Long> then, Map<ByteSequence, Long> now) {
        List<ByteSequence> differing =
                Stream.concat(then.keySet().stream(), now.keySet().stream())
                        .filter(key -> !Objects.equals(then.get(key), now.get(key)))
                        .distinct()
                        .sorted()
                        .toList();
        for (ByteSequence each : differing) {
            if (candidates.size() >= MAX_DIFFERING_KEYS || caller.questions() >= MAX_QUESTIONS) {
                truncated = true;
                return;
            }
            slice.check();
            keys.select(each)
                    .ifPresent(key -> offer(key, then.containsKey(each), now.containsKey(each)));
        }
    }

    /// In a state that the caller may not see, the object counts as absent.
    private void offer(ObjectKey key, boolean existed, boolean exists) {
        long first = keys.firstVisible(key);
        var candidate = new Candidate(key, existed && from >= first, exists && to >= first);
        if (candidate.existed() || candidate.exists()) {
            RequestMemory.charge(KEY_BYTES);
            candidates.add(candidate);
        }
    }

    private void compare(Candidate candidate) {
        ObjectKey key = candidate.key();
        KeyValue then = candidate.existed() ? value(key, from) : null;
        KeyValue now = candidate.exists() ? value(key, to) : null;
        ObjectVersions.Type present =
                then == null ? ObjectVersions.Type.ADDED : ObjectVersions.Type.MODIFIED;
        ObjectVersions.read(
                        sources,
                        key,
                        now == null ? ObjectVersions.Type.DELETED : present,
                        then,
                        now)
                .ifPresent(versions -> {
                    if (versions.isReplaced()) {
                        add(
                                new ObjectVersions(
                                        key,
                                        ObjectVersions.Type.DELETED,
                                        versions.before(),
                                        null,
                                        true));
                        add(
                                new ObjectVersions(
                                        key,
                                        ObjectVersions.Type.ADDED,
                                        null,
                                        versions.after(),
                                        true));
                    } else if (versions.isHeartbeat()) {
                        heartbeats++;
                    } else {
                        add(versions);
                    }
                });
    }

    private @Nullable KeyValue value(ObjectKey key, long revision) {
        Optional<KeyValue> found = store.value(ByteSequence.utf8(key.key()), revision);
        readBytes += found.map(each -> each.value().size()).orElse(0);
        return found.orElse(null);
    }

    private void add(ObjectVersions versions) {
        Differences differences = versions.differences(sources, DiffLimits.SHORT);
        if (differences.isEmpty()
                && versions.readable()
                && versions.type() == ObjectVersions.Type.MODIFIED) {
            return;
        }
        keys.reveal(versions);
        ObjectNode item = JsonNodeFactory.instance.objectNode();
        versions.describe(sources, item);
        differences.writeTo(item);
        byte[] json = JsonText.compact(item);
        RequestMemory.charge(TreeCost.atMostOfJson(json) / 4 + 3L * json.length);
        responseBytes += json.length;
        items.add(item);
    }
}
