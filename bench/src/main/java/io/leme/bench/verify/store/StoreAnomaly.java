package io.leme.bench.verify.store;

import com.google.protobuf.ByteString;
import io.leme.bench.verify.InjectedAnomaly;
import io.leme.testbed.cluster.CallOutcome;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A consistency error that is injected into a copy of a correct history, to test the checks.
enum StoreAnomaly {
    /// A read returns the keys and the revision from before a write that was already seen.
    STALE_READ(Guarantee.LINEARIZABILITY),

    /// A put is acknowledged with a revision that another write has got.
    LOST_WRITE(Guarantee.LINEARIZABILITY),

    /// A watch skips an event, and goes on.
    DROPPED_EVENT(Guarantee.WATCHES),

    /// A renewal is confirmed, and the lease expires all the same.
    EARLY_EXPIRY(Guarantee.LEASES),

    /// A client that still waits for the lock is told that it has it, and writes.
    SECOND_HOLDER(Guarantee.LOCKS),

    /// The first holder of the lock writes after a later one, with its old fencing token.
    STALE_HOLDER(Guarantee.LOCKS),

    /// The write of another namespace shows in this one.
    FOREIGN_WRITE(Guarantee.LINEARIZABILITY);

    private final Guarantee guarantee;

    StoreAnomaly(Guarantee guarantee) {
        this.guarantee = guarantee;
    }

    /// Injects each anomaly for which the history has a place, one at a time, and runs all checks.
    static List<InjectedAnomaly> injectAll(History correct, RandomGenerator random) {
        var injected = new ArrayList<InjectedAnomaly>();
        for (StoreAnomaly anomaly : values()) {
            anomaly.inject(correct, random)
                    .map(HistoryChecks::violations)
                    .map(found -> InjectedAnomaly.of(anomaly, anomaly.guarantee.toString(), found))
                    .ifPresent(injected::add);
        }
        return injected;
    }

    private Optional<History> inject(History history, RandomGenerator random) {
        return switch (this) {
            case STALE_READ -> staleRead(history, random);
            case LOST_WRITE -> lostWrite(history, random);
            case DROPPED_EVENT -> droppedEvent(history, random);
            case EARLY_EXPIRY -> earlyExpiry(history, random);
            case SECOND_HOLDER, STALE_HOLDER -> wrongHolder(history, random);
            case FOREIGN_WRITE -> foreignWrite(history, random);
        };
    }

    /// The read is stale by one revision, and right in all else.
    private static Optional<History> staleRead(History history, RandomGenerator random) {
        Predicate<Call<TxnRequest, TxnResponse>> fits =
                call ->
                        Transactions.onlyRange(call.request())
                                        .filter(range ->
                                                !range.getSerializable()
                                                        && range.getRevision() == 0)
                                        .isPresent()
                                && revisionOf(call) > history.baseRevision()
                                && history.commit(revisionOf(call)).receivedNanos() - call.invoked()
                                        < 0;
        UnaryOperator<Call<TxnRequest, TxnResponse>> stale =
                call -> {
                    long older = revisionOf(call) - 1;
                    TxnResponse.Builder response =
                            TxnModel.run(call.request(), new RecordedKeySpace(history), older)
                                    .response()
                                    .toBuilder();
                    response.getHeaderBuilder().setRevision(older);
                    return call.withOutcome(new CallOutcome.Answered<>(response.build()));
                };
        return changeOne(history.kvCalls(), fits, stale, random).map(history::withKvCalls);
    }

    /// The write that has got the revision becomes one whose outcome is unknown.
    private static Optional<History> lostWrite(History history, RandomGenerator random) {
        var lost = new ArrayList<Call<TxnRequest, TxnResponse>>();
        Predicate<Call<TxnRequest, TxnResponse>> fits =
                call ->
                        revisionOf(call) > 0
                                && call.request().getCompareCount() == 0
                                && call.request().getSuccess(0).hasRequestPut();
        UnaryOperator<Call<TxnRequest, TxnResponse>> unknown =
                call -> {
                    TxnRequest.Builder other = call.request().toBuilder();
                    other.getSuccessBuilder(0)
                            .getRequestPutBuilder()
                            .setValue(KeyLayout.bytes("lost"));
                    lost.add(
                            new Call<>(
                                    call.member(),
                                    call.invoked(),
                                    call.returned(),
                                    other.build(),
                                    call.outcome()));
                    return call.withOutcome(new CallOutcome.Failed<>("timed out"));
                };
        return changeOne(history.kvCalls(), fits, unknown, random)
                .map(calls ->
                        history.withKvCalls(Stream.concat(calls.stream(), lost.stream()).toList()));
    }

    private static Optional<History> droppedEvent(History history, RandomGenerator random) {
        Predicate<WatchRecord> fits =
                watch ->
                        watch.request().getStartRevision() > 0
                                && watch.deliveries().stream()
                                                .filter(StoreAnomaly::hasEvents)
                                                .count()
                                        > 1;
        UnaryOperator<WatchRecord> drop =
                watch -> {
                    var deliveries = new ArrayList<>(watch.deliveries());
                    WatchRecord.Delivery first =
                            deliveries.stream()
                                    .filter(StoreAnomaly::hasEvents)
                                    .findFirst()
                                    .orElseThrow();
                    int index = deliveries.indexOf(first);
                    WatchResponse rest = first.response().toBuilder().removeEvents(0).build();
                    deliveries.remove(index);
                    if (rest.getEventsCount() > 0) {
                        deliveries.add(
                                index, new WatchRecord.Delivery(first.receivedNanos(), rest));
                    }
                    return new WatchRecord(watch.member(), watch.request(), deliveries);
                };
        return changeOne(history.watches(), fits, drop, random).map(history::withWatches);
    }

    private static Optional<History> earlyExpiry(History history, RandomGenerator random) {
        var keys = new RecordedKeySpace(history);
        var expiries = new HashMap<Long, Long>();
        for (Commit commit : history.changes()) {
            Event first = commit.events().getFirst();
            if (LeaseCheck.isMadeByStore(commit) && first.getType() == Event.EventType.DELETE) {
                keys.at(commit.revision() - 1, first.getKv().getKey())
                        .ifPresent(kv -> expiries.put(kv.getLease(), commit.receivedNanos()));
            }
        }
        Predicate<LeaseLife> fits =
                lease -> lease.released().isEmpty() && expiries.containsKey(lease.id());
        UnaryOperator<LeaseLife> renewed =
                lease ->
                        new LeaseLife(
                                lease.id(),
                                expiries.getOrDefault(lease.id(), 0L) + 1,
                                lease.released(),
                                OptionalLong.empty(),
                                lease.revokedAtRevision());
        return changeOne(history.leases(), fits, renewed, random).map(history::withLeases);
    }

    private Optional<History> wrongHolder(History history, RandomGenerator random) {
        var locks = new LockCheck(history, new RecordedKeySpace(history));
        List<LockCheck.GuardedWrite> writes = locks.guardedWrites();
        var others = new IdentityHashMap<Call<TxnRequest, TxnResponse>, ByteString>();
        for (LockCheck.GuardedWrite write : writes) {
            ByteString other =
                    this == SECOND_HOLDER
                            ? locks.queueAt(write.revision()).getLast()
                            : writes.getFirst().lockKey();
            if (!other.equals(write.lockKey())) {
                others.put(write.call(), other);
            }
        }
        UnaryOperator<Call<TxnRequest, TxnResponse>> byOther =
                call -> {
                    TxnRequest.Builder txn = call.request().toBuilder();
                    txn.getCompareBuilder(0).setKey(others.get(call));
                    return new Call<>(
                            call.member(),
                            call.invoked(),
                            call.returned(),
                            txn.build(),
                            call.outcome());
                };
        return changeOne(history.kvCalls(), others::containsKey, byOther, random)
                .map(history::withKvCalls);
    }

    private static Optional<History> foreignWrite(History history, RandomGenerator random) {
        UnaryOperator<Commit> filled =
                gap -> {
                    var kv =
                            KeyValue.newBuilder()
                                    .setKey(KeyLayout.bytes("foreign"))
                                    .setModRevision(gap.revision());
                    return new Commit(
                            gap.revision(),
                            List.of(Event.newBuilder().setKv(kv).build()),
                            gap.receivedNanos());
                };
        return changeOne(history.commits(), commit -> commit.events().isEmpty(), filled, random)
                .map(history::withCommits);
    }

    private static boolean hasEvents(WatchRecord.Delivery delivery) {
        return delivery.response().getEventsCount() > 0;
    }

    /// 0 for a call that has failed.
    private static long revisionOf(Call<TxnRequest, TxnResponse> call) {
        return call.outcome()
                .value()
                .map(response -> response.getHeader().getRevision())
                .orElse(0L);
    }

    private static <T> Optional<List<T>> changeOne(
            List<T> all, Predicate<T> fits, UnaryOperator<T> change, RandomGenerator random) {
        int[] places = IntStream.range(0, all.size()).filter(i -> fits.test(all.get(i))).toArray();
        if (places.length == 0) {
            return Optional.empty();
        }
        int place = places[random.nextInt(places.length)];
        var changed = new ArrayList<>(all);
        changed.set(place, change.apply(all.get(place)));
        return Optional.of(changed);
    }
}
