package io.leme.bench.verify.store;

import static io.leme.bench.verify.Guarantee.LINEARIZABILITY;

import com.google.protobuf.ByteString;
import io.grpc.Status.Code;
import io.leme.bench.verify.Guarantee;
import io.leme.bench.verify.recording.Anomaly;
import io.leme.bench.verify.recording.MemberWatchStream.Delivery;
import io.leme.bench.verify.recording.MemberWatchStream.WatchRecord;
import io.leme.bench.verify.recording.RecordedHistory;
import io.leme.bench.verify.recording.RecordedHistory.Commit;
import io.leme.bench.verify.recording.RecordedHistory.Edit;
import io.leme.bench.verify.store.LeaseFact.Kind;
import io.leme.bench.verify.store.LockCheck.GuardedWrite;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The errors that the checks of keys must detect.
final class StoreAnomalies {
    static final List<Anomaly> ALL =
            List.of(
                    new Anomaly("stale read", LINEARIZABILITY, StoreAnomalies::staleRead),
                    new Anomaly("lost write", LINEARIZABILITY, StoreAnomalies::lostWrite),
                    new Anomaly("dropped event", Guarantee.WATCHES, StoreAnomalies::droppedEvent),
                    new Anomaly("early expiry", Guarantee.LEASES, StoreAnomalies::earlyExpiry),
                    new Anomaly("second holder", Guarantee.LOCKS, StoreAnomalies::secondHolder),
                    new Anomaly("stale holder", Guarantee.LOCKS, StoreAnomalies::staleHolder),
                    new Anomaly("foreign write", LINEARIZABILITY, StoreAnomalies::foreignWrite));

    private StoreAnomalies() {}

    /// A read misses a write that was already seen. It is stale by one revision, and right in all
    /// else.
    private static void staleRead(RecordedHistory history, Consumer<Edit> edits) {
        for (KvCall call : history.all(KvCall.class)) {
            long older = call.revision() - 1;
            if (call.isLinearizableRange()
                    && call.range().orElseThrow().getRevision() == 0
                    && older >= history.baseRevision()
                    && history.commit(call.revision()).receivedNanos() - call.invoked() < 0) {
                var stale = TxnModel.run(call.request(), history, older).response().toBuilder();
                stale.getHeaderBuilder().setRevision(older);
                edits.accept(new Edit(call, call.with(new CallOutcome.Answered<>(stale.build()))));
            }
        }
    }

    /// A put is acknowledged with the revision of another write, whose outcome is unknown.
    private static void lostWrite(RecordedHistory history, Consumer<Edit> edits) {
        for (KvCall call : history.all(KvCall.class)) {
            if (call.outcome().isAnswered() && Transactions.only(call.request()).hasRequestPut()) {
                TxnRequest.Builder lost = call.request().toBuilder();
                lost.getSuccessBuilder(0).getRequestPutBuilder().setValue(KeyLayout.bytes("lost"));
                KvCall unknown =
                        call.with(new CallOutcome.Failed<>(Code.DEADLINE_EXCEEDED, "timed out"));
                edits.accept(new Edit(call, unknown, call.with(lost)));
            }
        }
    }

    /// A watch skips an event, and goes on.
    private static void droppedEvent(RecordedHistory history, Consumer<Edit> edits) {
        for (WatchRecord watch : history.all(WatchRecord.class)) {
            var all = new ArrayList<>(watch.deliveries());
            var events = all.stream().filter(each -> each.response().getEventsCount() > 0).toList();
            if (watch.request().getStartRevision() > 0 && events.size() > 1) {
                Delivery first = events.getFirst();
                WatchResponse rest = first.response().toBuilder().removeEvents(0).build();
                if (rest.getEventsCount() > 0) {
                    all.add(all.indexOf(first), new Delivery(first.receivedNanos(), rest));
                }
                all.remove(first);
                var without = new WatchRecord(watch.member(), watch.request(), all);
                edits.accept(new Edit(watch, without));
            }
        }
    }

    /// A renewal is confirmed, and the lease expires all the same.
    private static void earlyExpiry(RecordedHistory history, Consumer<Edit> edits) {
        Stream<LeaseFact> releases =
                history.all(LeaseFact.class).stream().filter(fact -> fact.kind() == Kind.RELEASED);
        Set<Long> released = releases.map(LeaseFact::lease).collect(Collectors.toSet());
        for (Commit end : history.changes()) {
            long lease = LeaseCheck.leaseBefore(end, history);
            boolean deletes = end.events().getFirst().getType() == Event.EventType.DELETE;
            if (deletes && LeaseCheck.isMadeByStore(end) && !released.contains(lease)) {
                var renewal = new LeaseFact(lease, Kind.PROMISED, end.receivedNanos() + 1);
                edits.accept(new Edit(end, end, renewal));
            }
        }
    }

    /// A client that still waits for the lock is told that it has it, and writes.
    private static void secondHolder(RecordedHistory history, Consumer<Edit> edits) {
        var locks = new LockCheck(history);
        for (GuardedWrite write : locks.guardedWrites()) {
            writeWith(locks.queueAt(write.revision()).getLast(), write, edits);
        }
    }

    /// The first holder of the lock writes after a later one, with its old fencing token.
    private static void staleHolder(RecordedHistory history, Consumer<Edit> edits) {
        List<GuardedWrite> writes = new LockCheck(history).guardedWrites();
        writes.forEach(write -> writeWith(writes.getFirst().lockKey(), write, edits));
    }

    private static void writeWith(ByteString lockKey, GuardedWrite write, Consumer<Edit> edits) {
        if (!lockKey.equals(write.lockKey())) {
            TxnRequest.Builder txn = write.call().request().toBuilder();
            txn.getCompareBuilder(0).setKey(lockKey);
            edits.accept(new Edit(write.call(), write.call().with(txn)));
        }
    }

    /// The write of another namespace shows in this one.
    private static void foreignWrite(RecordedHistory history, Consumer<Edit> edits) {
        for (Commit gap : history.all(Commit.class)) {
            if (gap.events().isEmpty()) {
                edits.accept(Edit.alsoPutting(gap, "foreign", ""));
            }
        }
    }
}
