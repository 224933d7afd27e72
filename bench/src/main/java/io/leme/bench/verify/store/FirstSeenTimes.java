package io.leme.bench.verify.store;

import io.leme.bench.verify.recording.MemberWatchStream.Delivery;
import io.leme.bench.verify.recording.MemberWatchStream.WatchRecord;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.wire.kv.Event;
import java.util.NavigableMap;
import java.util.TreeMap;

/// For each revision, the first time at which a client observed it or a later one. It was committed
/// by then.
final class FirstSeenTimes {
    private final NavigableMap<Long, Long> times = new TreeMap<>();

    FirstSeenTimes(RecordedHistory history) {
        history.all(Commit.class).forEach(commit -> add(commit.revision(), commit.receivedNanos()));
        history.all(KvCall.class).forEach(call -> add(call.revision(), call.returned()));
        history.all(WatchRecord.class).forEach(watch -> watch.deliveries().forEach(this::add));
        // A revision that the history lacks is a violation of its own.
        times.tailMap(history.lastRevision(), false).clear();
        for (long revision = history.lastRevision();
                revision > history.baseRevision();
                revision--) {
            add(revision - 1, firstNanos(revision));
        }
    }

    private void add(Delivery delivery) {
        for (Event event : delivery.response().getEventsList()) {
            add(event.getKv().getModRevision(), delivery.receivedNanos());
        }
    }

    private void add(long revision, long nanos) {
        times.merge(revision, nanos, Math::min);
    }

    /// The largest time for a revision that the history lacks.
    long firstNanos(long revision) {
        return times.getOrDefault(revision, Long.MAX_VALUE);
    }
}
