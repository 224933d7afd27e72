package io.leme.store.server.metrics;

import io.leme.store.base.Histogram;
import io.leme.store.base.Ticker;
import io.leme.store.command.Envelope;
import io.leme.store.command.ExpireLease;
import io.leme.store.command.Result;
import io.leme.store.mvcc.revision.Event;
import io.leme.store.mvcc.revision.RevisionEvents;
import io.leme.store.mvcc.revision.ValueTable;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/// Counts what this member has applied since its start, whether it came from its own clients or
/// not. Threads: the apply thread counts, any may read.
public final class AppliedCounters {
    /// Buckets from 1 s to 97 days.
    private static final int LEASE_BUCKETS = 24;

    public final ApplyLatencyMetrics times = new ApplyLatencyMetrics(Ticker.SYSTEM);
    final LongAdder events = new LongAdder();
    final LongAdder putBytes = new LongAdder();
    final LongAdder puts = new LongAdder();
    final LongAdder deletes = new LongAdder();
    final LongAdder ranges = new LongAdder();
    final LongAdder txns = new LongAdder();
    final LongAdder leasesGranted = new LongAdder();
    final LongAdder leasesRevoked = new LongAdder();
    final LongAdder leasesExpired = new LongAdder();
    final Histogram leaseSeconds = new Histogram(1, LEASE_BUCKETS);
    private volatile boolean largeValues;

    /// Whether a value was put that format 2 stores separately.
    public boolean hasLargeValues() {
        return largeValues;
    }

    public void count(List<RevisionEvents> revisions) {
        for (RevisionEvents revision : revisions) {
            events.add(
                    revision.omitted() == null
                            ? revision.events().size()
                            : revision.omitted().count());
            for (Event event : revision.events()) {
                if (event.kind() == Event.Kind.PUT) {
                    putBytes.add(event.kv().key().length() + event.kv().value().length());
                    if (ValueTable.isLarge(event.kv().value())) {
                        largeValues = true;
                    }
                }
            }
        }
    }

    public void count(Envelope envelope, List<Result> results) {
        times.applied(envelope.commands(), results);
        for (int i = 0; i < results.size(); i++) {
            count(results.get(i));
            if (results.get(i) instanceof Result.LeaseRevoked
                    && envelope.commands().get(i) instanceof ExpireLease) {
                leasesExpired.increment();
            }
        }
    }

    private void count(Result result) {
        switch (result) {
            case Result.PutDone put -> puts.increment();
            case Result.Deleted deleted -> deletes.increment();
            case Result.Ranged _, Result.DeferredRange _ -> ranges.increment();
            case Result.TxnDone txn -> {
                txns.increment();
                txn.responses().forEach(this::count);
            }
            case Result.LeaseGranted granted -> {
                leasesGranted.increment();
                leaseSeconds.record((double) granted.ttlSeconds());
            }
            case Result.LeaseRevoked revoked -> leasesRevoked.increment();
            case Result.Compacted _, Result.AlarmSwitched _, Result.LoggedIn _ -> {}
            case Result.Done _, Result.Rejected _ -> {}
        }
    }
}
