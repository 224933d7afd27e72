package io.leme.bench.verify.store;

import io.leme.wire.kv.Event;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;

/// For each revision, the first time at which a client observed it or a later one. It was committed
/// by then.
final class FirstSeenTimes {
    private final long baseRevision;
    private final long[] firstNanos;

    FirstSeenTimes(History history) {
        baseRevision = history.baseRevision();
        firstNanos = history.commits().stream().mapToLong(Commit::receivedNanos).toArray();
        for (Call<TxnRequest, TxnResponse> call : history.kvCalls()) {
            call.outcome()
                    .value()
                    .ifPresent(
                            response -> add(response.getHeader().getRevision(), call.returned()));
        }
        for (WatchRecord watch : history.watches()) {
            for (WatchRecord.Delivery delivery : watch.deliveries()) {
                for (Event event : delivery.response().getEventsList()) {
                    add(event.getKv().getModRevision(), delivery.receivedNanos());
                }
            }
        }
        for (int i = firstNanos.length - 2; i >= 0; i--) {
            add(baseRevision + 1 + i, firstNanos[i + 1]);
        }
    }

    private void add(long revision, long nanos) {
        if (isRecorded(revision) && nanos - firstNanos(revision) < 0) {
            firstNanos[index(revision)] = nanos;
        }
    }

    long firstNanos(long revision) {
        return firstNanos[index(revision)];
    }

    boolean wasSeenBefore(long revision, long nanos) {
        return isRecorded(revision) && firstNanos(revision) - nanos < 0;
    }

    private boolean isRecorded(long revision) {
        return revision > baseRevision && revision - baseRevision <= firstNanos.length;
    }

    private int index(long revision) {
        return Math.toIntExact(revision - baseRevision - 1);
    }
}
