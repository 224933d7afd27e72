package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.client.kv.Author;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.machinery.clock.WaitLimit;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A lock or an election: the keys `NAME/LEASE` in the order of their creation, of which the oldest
/// holds it. etcd's servers and the recipes of its clients use the same keys, so all share the
/// queue.
///
/// A client that gives a call up may make another one with the same lease, at any gateway, while
/// the first has yet to leave the queue. So each call that waits or holds writes the key, and
/// leaves only while its own write is the last.
///
/// Threads: that of the request.
public final class KeyLock {
    private final NamespaceKeys keys;
    private final KeyCaller caller;
    private final ByteString prefix;

    /// A key in the queue.
    ///
    /// @param revision that has created it, which is its fencing token
    /// @param written the revision at which this call has written it; 0 if it has not
    /// @param first whether it held the lock at once
    public record Ticket(PutRequest put, long revision, long written, boolean first) {
        public ByteString key() {
            return put.getKey();
        }

        /// Whether the call has to remove the key if it fails. One that held the lock before the
        /// call stays.
        boolean isOwn() {
            return written == revision || (written > 0 && !first);
        }
    }

    public KeyLock(NamespaceKeys keys, KeyCaller caller, ByteString name) {
        this.keys = keys;
        this.caller = caller;
        this.prefix = name.concat(ByteString.copyFromUtf8("/"));
    }

    public ByteString key(long lease) {
        return prefix.concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
    }

    /// Adds a key at the end of the queue. A lease that has one keeps its place.
    ///
    /// @param waits false if the call only asks; it then writes such a key only if that is first
    public Ticket join(long lease, ByteString value, boolean waits) {
        ByteString key = key(lease);
        RequestOp put = Operations.put(key, value, lease);
        RequestOp oldest =
                Operations.of(byCreation(RangeRequest.SortOrder.ASCEND).setKeysOnly(true).build());
        var txn =
                TxnRequest.newBuilder()
                        .addCompare(Operations.createdAt(key, 0))
                        .addSuccess(put)
                        .addSuccess(oldest)
                        .addFailure(Operations.get(key))
                        .addFailure(oldest)
                        .addAllFailure(waits ? List.of(put) : List.of());
        NamespaceKeys.Result result = keys.run(Operations.of(txn.build()), caller);
        TxnResponse response = result.response().getResponseTxn();
        Optional<KeyValue> present = Operations.first(response.getResponses(0).getResponseRange());
        long revision = present.map(KeyValue::getCreateRevision).orElse(result.revision());
        return new Ticket(
                put.getRequestPut(),
                revision,
                present.isEmpty() || waits ? result.revision() : 0,
                response.getResponses(1).getResponseRange().getKvs(0).getCreateRevision()
                        == revision);
    }

    /// Admits the wait of a key. If that is refused, the call leaves the queue.
    public OpenCall open(Ticket ticket) {
        try {
            return keys.open(caller);
        } catch (StoreException refused) {
            leave(ticket);
            throw refused;
        }
    }

    private void leave(Ticket ticket) {
        if (!ticket.isOwn()) {
            return;
        }
        var txn =
                TxnRequest.newBuilder()
                        .addCompare(
                                Operations.modRevision(
                                        ticket.key(),
                                        Compare.CompareResult.EQUAL,
                                        ticket.written()))
                        .addSuccess(Operations.delete(ticket.key()));
        // Calls the store directly, because a long outage closes this key space.
        RequestOp stored =
                keys.translation().stored(Operations.of(txn.build()), keys.leases().attachable());
        Author author = caller.author();
        Cleanup.untilDone(
                "leave the queue of a lock",
                () ->
                        keys.context()
                                .store()
                                .write(KVGrpc.getTxnMethod(), stored.getRequestTxn(), author));
    }

    /// Waits until a key is the oldest. A call that fails or gives up leaves the queue.
    ///
    /// @return the revision at which the key held the lock; empty after the timeout
    public OptionalLong await(Ticket ticket, OpenCall call, Duration timeout)
            throws InterruptedException {
        OptionalLong held = OptionalLong.empty();
        try {
            if (Thread.interrupted()) {
                throw new InterruptedException("the client has left");
            }
            held =
                    ticket.first() && ticket.written() > 0
                            ? OptionalLong.of(ticket.written())
                            : awaitOlder(ticket, call, new WaitLimit(timeout));
            return held;
        } finally {
            if (held.isEmpty()) {
                leave(ticket);
            }
        }
    }

    private OptionalLong awaitOlder(Ticket ticket, OpenCall call, WaitLimit limit)
            throws InterruptedException {
        while (true) {
            var txn =
                    TxnRequest.newBuilder()
                            .addCompare(Operations.createdAt(ticket.key(), ticket.revision()))
                            .addSuccess(
                                    Operations.of(
                                            byCreation(RangeRequest.SortOrder.DESCEND)
                                                    .setKeysOnly(true)
                                                    .setMaxCreateRevision(ticket.revision() - 1)
                                                    .build()))
                            .addSuccess(
                                    Operations.of(
                                            RangeRequest.newBuilder()
                                                    .setKey(ticket.key())
                                                    .setKeysOnly(true)
                                                    .build()));
            NamespaceKeys.Result result =
                    unlessExpired(keys.run(Operations.of(txn.build()), caller));
            TxnResponse response = result.response().getResponseTxn();
            Optional<KeyValue> older =
                    Operations.first(response.getResponses(0).getResponseRange());
            if (older.isEmpty()) {
                long written =
                        response.getResponses(1).getResponseRange().getKvs(0).getModRevision();
                return OptionalLong.of(
                        written == ticket.written() ? result.revision() : rewrite(ticket));
            }
            if (limit.isOver()) {
                return OptionalLong.empty();
            }
            awaitDeletion(
                    List.of(older.get().getKey(), ticket.key()), result.revision(), call, limit);
        }
    }

    /// @return the revision of the store
    private long rewrite(Ticket ticket) {
        return unlessExpired(
                        ifCreatedAt(ticket.key(), ticket.revision(), Operations.of(ticket.put())))
                .revision();
    }

    private static NamespaceKeys.Result unlessExpired(NamespaceKeys.Result result) {
        if (!result.response().getResponseTxn().getSucceeded()) {
            throw KeyErrors.rejected(ErrorCode.UNKNOWN, "mutex: session is expired");
        }
        return result;
    }

    private static void awaitDeletion(
            List<ByteString> watched, long after, OpenCall call, WaitLimit limit)
            throws InterruptedException {
        call.watchUntil(
                watched.stream()
                        .map(key ->
                                WatchCreateRequest.newBuilder()
                                        .setKey(key)
                                        .setStartRevision(after + 1)
                                        .addFilters(WatchCreateRequest.FilterType.NOPUT)
                                        .build())
                        .toList(),
                limit,
                response -> response.getEventsCount() > 0);
    }

    /// The oldest key, if there is one.
    public RangeResponse holder() {
        return keys.range(byCreation(RangeRequest.SortOrder.ASCEND).build(), caller);
    }

    /// Passes on the changes of the queue from a revision on, until `isLast` says so or some are
    /// lost.
    public void watch(long from, OpenCall call, OpenCall.Visitor isLast)
            throws InterruptedException {
        var queue =
                WatchCreateRequest.newBuilder()
                        .setKey(prefix)
                        .setRangeEnd(SpaceLayout.endOf(prefix))
                        .setStartRevision(from);
        call.watchUntil(List.of(queue.build()), new WaitLimit(Duration.ofDays(36_500)), isLast);
    }

    /// Changes the value of a key that was created at a revision.
    ///
    /// @return the revision of the store
    public long proclaim(ByteString key, long created, ByteString value, long lease) {
        NamespaceKeys.Result result = ifCreatedAt(key, created, Operations.put(key, value, lease));
        if (!result.response().getResponseTxn().getSucceeded()) {
            throw KeyErrors.rejected(ErrorCode.UNKNOWN, "election: not leader");
        }
        return result.revision();
    }

    /// Deletes a key if it was created at a revision.
    ///
    /// @return the revision of the store
    public long resign(ByteString key, long created) {
        return ifCreatedAt(key, created, Operations.delete(key)).revision();
    }

    private NamespaceKeys.Result ifCreatedAt(ByteString key, long created, RequestOp write) {
        return keys.run(
                Operations.of(
                        TxnRequest.newBuilder()
                                .addCompare(Operations.createdAt(key, created))
                                .addSuccess(write)
                                .build()),
                caller);
    }

    private RangeRequest.Builder byCreation(RangeRequest.SortOrder order) {
        return Operations.prefix(prefix)
                .setLimit(1)
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(order);
    }
}
