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
import io.leme.bench.verify.store.TenureCheck.Sighting;
import io.leme.bench.verify.store.TenureCheck.Tenure;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The errors that the checks of keys must detect.
final class StoreAnomalies {
    static final List<Anomaly> ALL =
            List.of(
                    new Anomaly(
                            "stale read",
                            LINEARIZABILITY,
                            (history, edits) -> staleRead(history, false, edits)),
                    new Anomaly("lost write", LINEARIZABILITY, StoreAnomalies::lostWrite),
                    new Anomaly("dropped event", Guarantee.WATCHES, StoreAnomalies::droppedEvent),
                    new Anomaly("early expiry", Guarantee.LEASES, StoreAnomalies::earlyExpiry),
                    new Anomaly("second holder", Guarantee.LOCKS, StoreAnomalies::secondHolder),
                    new Anomaly("stale holder", Guarantee.LOCKS, StoreAnomalies::staleHolder),
                    new Anomaly("foreign write", LINEARIZABILITY, StoreAnomalies::foreignWrite),
                    new Anomaly(
                            "stale read over REST",
                            LINEARIZABILITY,
                            (history, edits) -> staleRead(history, true, edits)),
                    new Anomaly(
                            "refused but written", LINEARIZABILITY, StoreAnomalies::refusedWrite),
                    new Anomaly(
                            "late write", Guarantee.ABANDONED_WRITES, StoreAnomalies::lateWrite),
                    new Anomaly("two tenures at once", Guarantee.LOCKS, StoreAnomalies::overlap),
                    new Anomaly("falling token", Guarantee.LOCKS, StoreAnomalies::fallingToken),
                    new Anomaly(
                            "lock freed while held", Guarantee.LOCKS, StoreAnomalies::freedLock),
                    new Anomaly("stale leader", Guarantee.LOCKS, StoreAnomalies::staleLeader));

    private StoreAnomalies() {}

    /// A read misses a write that was already seen. It is stale by one revision, and right in all
    /// else.
    private static void staleRead(RecordedHistory history, boolean overRest, Consumer<Edit> edits) {
        for (KvCall call : history.all(KvCall.class)) {
            long older = call.revision() - 1;
            if (call.isLinearizableRange()
                    && call.overRest() == overRest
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

    /// A put that has taken effect is answered with 429.
    private static void refusedWrite(RecordedHistory history, Consumer<Edit> edits) {
        var refusal = new CallOutcome.Failed<TxnResponse>(Code.RESOURCE_EXHAUSTED, "429");
        new AbandonedWriteCheck(history)
                .acknowledgedPuts()
                .filter(KvCall::overRest)
                .forEach(call -> edits.accept(new Edit(call, call.with(refusal))));
    }

    /// The second of two puts was called first, and given up long before the gateway sent it.
    private static void lateWrite(RecordedHistory history, Consumer<Edit> edits) {
        var check = new AbandonedWriteCheck(history);
        Set<String> traced = check.departures().keySet();
        Map<ByteString, KvCall> last = new HashMap<>();
        for (KvCall call : check.acknowledgedPuts().toList()) {
            PutRequest put = AbandonedWriteCheck.put(call);
            String value = put.getValue().toStringUtf8();
            KvCall before = last.put(put.getKey(), call);
            if (before != null && traced.contains(value)) {
                long ended = before.invoked() - AbandonedWriteCheck.GRACE.toNanos() - 1;
                var unknown = new CallOutcome.Failed<TxnResponse>(Code.CANCELLED, "given up");
                var early = new KvCall(call.member(), ended - 1, ended, call.request(), unknown);
                edits.accept(
                        new Edit(call, early, new AbandonedWriteCheck.Abandonment(value, ended)));
            }
        }
    }

    /// The next holder is told so at the same time as the one before it.
    private static void overlap(RecordedHistory history, Consumer<Edit> edits) {
        forSuccessors(
                history, (first, next) -> edits.accept(new Edit(next, next.at(first.nanos()))));
    }

    /// The next holder has its whole tenure just before the one with the lower token.
    private static void fallingToken(RecordedHistory history, Consumer<Edit> edits) {
        forSuccessors(
                history,
                (first, next) ->
                        edits.accept(
                                new Edit(
                                        next,
                                        next.at(first.nanos() - 2),
                                        new LeaseFact(
                                                next.lease(), Kind.RELEASED, first.nanos() - 1))));
    }

    /// Passes on each tenure that has begun within the time of its lease, with the next of its
    /// lock.
    private static void forSuccessors(RecordedHistory history, BiConsumer<Tenure, Tenure> action) {
        var check = new TenureCheck(history, new FirstSeenTimes(history), new ArrayList<>());
        for (List<Tenure> tenures : check.reliableTenures()) {
            for (int i = 1; i < tenures.size(); i++) {
                action.accept(tenures.get(i - 1), tenures.get(i));
            }
        }
    }

    /// The key of a holder is deleted, although it has renewed its lease and not released it.
    private static void freedLock(RecordedHistory history, Consumer<Edit> edits) {
        for (Tenure tenure : history.all(Tenure.class)) {
            if (history.at(history.lastRevision(), tenure.key()).isEmpty()) {
                // No release is recorded for this lease, and the tenure begins after all others.
                long end = history.commit(history.lastRevision()).receivedNanos() + 1;
                var held = new Tenure(tenure.key(), -1, tenure.revision(), tenure.isToken(), end);
                edits.accept(new Edit(tenure, held, new LeaseFact(-1, Kind.PROMISED, end)));
            }
        }
    }

    /// A leader is named after its key was deleted.
    private static void staleLeader(RecordedHistory history, Consumer<Edit> edits) {
        for (Sighting seen : history.all(Sighting.class)) {
            if (history.at(history.lastRevision(), seen.key()).isEmpty()) {
                long end = history.commit(history.lastRevision()).receivedNanos() + 1;
                edits.accept(
                        new Edit(
                                seen,
                                new Sighting(seen.key(), seen.token(), seen.value(), end, 0)));
            }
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
