package io.leme.gateway.keys.space;

import com.google.protobuf.ByteString;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.StoreException;
import io.leme.gateway.keys.store.KeyErrors;
import io.leme.gateway.keys.store.Operations;
import io.leme.gateway.keys.store.SpaceLayout;
import io.leme.gateway.keys.watch.KeyWatch;
import io.leme.gateway.keys.watch.NextEvents;
import io.leme.machinery.clock.WaitLimit;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// A lock or an election: the keys `NAME/LEASE` in the order of their creation, of which the oldest
/// holds it. etcd's servers and the recipes of its clients use the same keys, so all share the
/// queue.
///
/// Threads: that of the request.
public final class KeyLock {
    private final NamespaceKeys keys;
    private final KeyCaller caller;
    private final ByteString prefix;

    /// A key in the queue.
    ///
    /// @param revision that has created it, which is its fencing token
    /// @param created whether this call has created it
    /// @param first whether it held the lock at once
    public record Ticket(ByteString key, long revision, boolean created, boolean first) {}

    public KeyLock(NamespaceKeys keys, KeyCaller caller, ByteString name) {
        this.keys = keys;
        this.caller = caller;
        this.prefix = name.concat(ByteString.copyFromUtf8("/"));
    }

    public ByteString key(long lease) {
        return prefix.concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
    }

    /// Adds a key at the end of the queue. A lease that has one keeps its place, and gets the
    /// value.
    public Ticket join(long lease, ByteString value) {
        ByteString key = key(lease);
        RequestOp oldest =
                Operations.of(byCreation(RangeRequest.SortOrder.ASCEND).setKeysOnly(true).build());
        var txn =
                TxnRequest.newBuilder()
                        .addCompare(Operations.createdAt(key, 0))
                        .addSuccess(Operations.put(key, value, lease))
                        .addSuccess(oldest)
                        .addFailure(Operations.get(key))
                        .addFailure(oldest);
        NamespaceKeys.Result result = keys.run(Operations.of(txn.build()), caller);
        TxnResponse response = result.response().getResponseTxn();
        Optional<KeyValue> present = Operations.first(response.getResponses(0).getResponseRange());
        long revision = present.map(KeyValue::getCreateRevision).orElse(result.revision());
        if (present.isPresent() && !present.get().getValue().equals(value)) {
            var _ = proclaim(key, revision, value, lease);
        }
        return new Ticket(
                key,
                revision,
                present.isEmpty(),
                response.getResponses(1).getResponseRange().getKvs(0).getCreateRevision()
                        == revision);
    }

    /// Admits the wait of a key. If that is refused, the call has changed nothing.
    public OpenCall open(Ticket ticket) {
        try {
            return keys.open(caller);
        } catch (StoreException refused) {
            if (ticket.created()) {
                leave(ticket);
            }
            throw refused;
        }
    }

    private void leave(Ticket ticket) {
        Cleanup.attempt("leave the queue of a lock", () -> resign(ticket.key(), ticket.revision()));
    }

    /// Waits until a key is the oldest. A call that fails or gives up leaves the queue.
    ///
    /// @return the revision at which the key held the lock; empty after the timeout
    public OptionalLong await(Ticket ticket, OpenCall call, Duration timeout)
            throws InterruptedException {
        OptionalLong held = OptionalLong.empty();
        try {
            held =
                    ticket.first()
                            ? OptionalLong.of(ticket.revision())
                            : awaitOlder(ticket, call, new WaitLimit(timeout));
            return held;
        } finally {
            // A call that only asks leaves the key to the one that waits with it.
            if (held.isEmpty() && (ticket.created() || timeout.isPositive())) {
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
                                                    .build()));
            NamespaceKeys.Result result = keys.run(Operations.of(txn.build()), caller);
            if (!result.response().getResponseTxn().getSucceeded()) {
                throw KeyErrors.rejected(ErrorCode.UNKNOWN, "mutex: session is expired");
            }
            Optional<KeyValue> older =
                    Operations.first(
                            result.response().getResponseTxn().getResponses(0).getResponseRange());
            if (older.isEmpty()) {
                return OptionalLong.of(result.revision());
            }
            if (limit.isOver()) {
                return OptionalLong.empty();
            }
            awaitDeletion(
                    List.of(older.get().getKey(), ticket.key()), result.revision(), call, limit);
        }
    }

    private static void awaitDeletion(
            List<ByteString> watched, long after, OpenCall call, WaitLimit limit)
            throws InterruptedException {
        List<KeyWatch> watches = new ArrayList<>();
        for (ByteString key : watched) {
            watches.add(
                    call.watch(
                                    WatchCreateRequest.newBuilder()
                                            .setKey(key)
                                            .setStartRevision(after + 1)
                                            .addFilters(WatchCreateRequest.FilterType.NOPUT)
                                            .build())
                            .watch());
        }
        boolean deleted = false;
        while (!deleted && !limit.isOver()) {
            call.await(limit.left());
            deleted =
                    call.poll()
                            .filter(each ->
                                    !(each.batch() instanceof NextEvents.Events(var events, _)
                                            && events.isEmpty()))
                            .isPresent();
            call.releaseMemory();
        }
        watches.forEach(call::cancel);
    }

    /// The oldest key, if there is one.
    public RangeResponse holder() {
        return keys.range(byCreation(RangeRequest.SortOrder.ASCEND).build(), caller);
    }

    /// The keys of the queue, from a revision on.
    public WatchCreateRequest.Builder changes(long from) {
        return WatchCreateRequest.newBuilder()
                .setKey(prefix)
                .setRangeEnd(SpaceLayout.endOf(prefix))
                .setStartRevision(from);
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
