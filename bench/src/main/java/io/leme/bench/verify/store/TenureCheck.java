package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.RoundReport.GuaranteeViolation;
import io.leme.bench.verify.recording.KeySpan;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.bench.verify.store.LeaseFact.Kind;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/// Checks the lock and the election of [CandidateClient] as their clients see them. From the
/// response that grants it until its release, or the end of the time that its lease was promised, a
/// holder is the only one and keeps its key. Each holder has a greater fencing token than the one
/// before, and whoever is named as the leader was that during the call.
final class TenureCheck {
    private static final List<KeySpan> QUEUES =
            List.of(
                    KeySpan.ofPrefix(KeyLayout.MUTEX + "/"),
                    KeySpan.ofPrefix(KeyLayout.ELECTION + "/"));

    private final RecordedHistory history;
    private final FirstSeenTimes firstSeen;
    private final Map<Long, List<LeaseFact>> facts;
    private final List<GuaranteeViolation> found;

    /// For each version of a key that was the oldest of its queue, the revision that ended that.
    private final Map<Holder, Long> ends = new HashMap<>();

    /// The revision that deleted a key, by its fencing token.
    private final Map<Long, Long> deletions = new HashMap<>();

    /// A client was told at that time that it holds a lock or leads.
    ///
    /// @param revision at which its key exists
    /// @param isToken whether that revision was given as the fencing token
    record Tenure(ByteString key, long lease, long revision, boolean isToken, long nanos) {
        Tenure at(long otherNanos) {
            return new Tenure(key, lease, revision, isToken, otherNanos);
        }
    }

    /// A client was told who leads, and with which value.
    ///
    /// @param earlierToken that of the previous response of the same call; 0 if there is none
    record Sighting(
            ByteString key, long token, ByteString value, long invoked, long earlierToken) {}

    private record Holder(ByteString key, long token, ByteString value) {}

    TenureCheck(RecordedHistory history, FirstSeenTimes firstSeen, List<GuaranteeViolation> found) {
        this.history = history;
        this.firstSeen = firstSeen;
        this.found = found;
        this.facts =
                history.all(LeaseFact.class).stream()
                        .collect(Collectors.groupingBy(LeaseFact::lease));
    }

    void run() {
        QUEUES.forEach(this::replay);
        history.all(Tenure.class).forEach(this::checkKey);
        reliableTenures().forEach(this::checkOrder);
        history.all(Sighting.class).forEach(this::check);
    }

    private void replay(KeySpan keys) {
        var queue = new LinkedHashMap<ByteString, Holder>();
        for (Commit commit : history.changes()) {
            for (Event event : commit.events()) {
                KeyValue kv = event.getKv();
                if (keys.contains(kv.getKey())) {
                    queue.values().stream()
                            .limit(1)
                            .forEach(old -> ends.put(old, commit.revision()));
                    if (event.getType() == Event.EventType.PUT) {
                        queue.put(
                                kv.getKey(),
                                new Holder(kv.getKey(), kv.getCreateRevision(), kv.getValue()));
                    } else {
                        Optional.ofNullable(queue.remove(kv.getKey()))
                                .ifPresent(
                                        deleted -> deletions.put(deleted.token, commit.revision()));
                    }
                    queue.values().stream().limit(1).forEach(now -> ends.put(now, Long.MAX_VALUE));
                }
            }
        }
    }

    /// For each queue, the tenures that have begun within the time of their lease, in order.
    List<List<Tenure>> reliableTenures() {
        List<Tenure> all =
                history.all(Tenure.class).stream()
                        .filter(each -> each.nanos < endNanos(each))
                        .sorted(Comparator.comparingLong(Tenure::nanos))
                        .toList();
        return QUEUES.stream()
                .map(keys -> all.stream().filter(each -> keys.contains(each.key)).toList())
                .toList();
    }

    private void checkOrder(List<Tenure> valid) {
        for (int i = 1; i < valid.size(); i++) {
            Tenure earlier = valid.get(i - 1);
            Tenure later = valid.get(i);
            if (later.nanos < endNanos(earlier)) {
                report(later.nanos, "held twice: %s, and %s", earlier, later);
            } else if (token(later) <= token(earlier)) {
                report(later.nanos, "the fencing token has not risen: %s, then %s", earlier, later);
            }
        }
    }

    private void checkKey(Tenure tenure) {
        long token = token(tenure);
        if (token == 0 || (tenure.isToken && token != tenure.revision)) {
            report(tenure.nanos, "its revision has not created the key of %s", tenure);
            return;
        }
        long deletion = deletions.getOrDefault(token, Long.MAX_VALUE);
        if (firstSeen.firstNanos(deletion) < endNanos(tenure)) {
            report(
                    tenure.nanos,
                    "revision %d has deleted the key of %s, which was neither released nor expired",
                    deletion,
                    tenure);
        }
    }

    private void check(Sighting seen) {
        Long end = ends.get(new Holder(seen.key, seen.token, seen.value));
        if (end == null || firstSeen.firstNanos(end) < seen.invoked) {
            report(seen.invoked, "this was not the leader during the call: %s", seen);
        } else if (seen.token < seen.earlierToken) {
            report(seen.invoked, "an observer has gone back to an earlier leader: %s", seen);
        }
    }

    private long token(Tenure tenure) {
        return history.at(tenure.revision, tenure.key).map(KeyValue::getCreateRevision).orElse(0L);
    }

    /// Until when the client may rely on its tenure.
    private long endNanos(Tenure tenure) {
        long promised = times(tenure, Kind.PROMISED).max().orElse(Long.MIN_VALUE);
        return times(tenure, Kind.RELEASED).reduce(promised, Math::min);
    }

    private LongStream times(Tenure tenure, Kind kind) {
        return facts.getOrDefault(tenure.lease, List.of()).stream()
                .filter(each -> each.kind() == kind)
                .mapToLong(LeaseFact::nanos);
    }

    private void report(long nanos, String text, Object... values) {
        found.add(Guarantee.LOCKS.broken(nanos, text, values));
    }
}
