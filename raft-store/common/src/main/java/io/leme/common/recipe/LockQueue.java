package io.leme.common.recipe;

import com.google.protobuf.ByteString;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import java.util.List;
import java.util.Optional;

/// A lock or an election: the keys `NAME/LEASE` in the order of their creation, of which the oldest
/// holds it.
///
/// A client that gives a call up may make another one with the same lease, at any server, while the
/// first has yet to leave the queue. So each call that waits or holds writes the key, and leaves
/// only while its own write is the last.
///
/// Threads: that of the call.
public final class LockQueue {
    private static final String EXPIRED = "mutex: session is expired";
    private static final String DELETED =
            "mutex: the key was deleted, by an unlock or by another call of the same lease";

    private final RecipeKeys keys;
    private final ByteString name;
    private final ByteString prefix;

    public LockQueue(RecipeKeys keys, ByteString name) {
        this.keys = keys;
        this.name = name;
        this.prefix = name.concat(ByteString.copyFromUtf8("/"));
    }

    /// The lease is written as Go's `%x` does.
    public ByteString key(long lease) {
        return prefix.concat(ByteString.copyFromUtf8(Long.toString(lease, 16)));
    }

    /// Adds a key at the end of the queue. A lease that has one keeps its place.
    ///
    /// @param waits false if the call only asks; it then writes such a key only if that is first
    public Ticket join(long lease, ByteString value, boolean waits) {
        RequestOp put = put(key(lease), value, lease);
        // A caller that waits holds no value of another.
        RequestOp oldest = read(byCreation(RangeRequest.SortOrder.ASCEND));
        var txn =
                ifCreatedAt(key(lease), 0, put)
                        .addSuccess(oldest)
                        .addFailure(read(RangeRequest.newBuilder().setKey(key(lease))))
                        .addFailure(oldest)
                        .addAllFailure(waits ? List.of(put) : List.of());
        var ticket = new Ticket(put, keys.txn(txn.build()), waits);
        if (keys.isAbandoned()) {
            ticket.leave();
            throw keys.failure("context canceled");
        }
        return ticket;
    }

    /// The oldest key, if there is one.
    public RangeResponse holder() {
        return keys.range(byCreation(RangeRequest.SortOrder.ASCEND).build());
    }

    WatchCreateRequest.Builder changes() {
        return WatchCreateRequest.newBuilder().setKey(prefix).setRangeEnd(end());
    }

    /// The key of one call in the queue.
    public final class Ticket {
        private final RequestOp put;
        private final ResponseHeader joined;
        private final long created;

        /// The revision at which this call has written the key; 0 if it has not.
        private final long written;

        private final boolean first;

        private Ticket(RequestOp put, TxnResponse join, boolean waits) {
            this.put = put;
            this.joined = join.getHeader();
            this.created =
                    join.getSucceeded() ? joined.getRevision() : found(join, 0).getCreateRevision();
            this.written = join.getSucceeded() || waits ? joined.getRevision() : 0;
            this.first = found(join, 1).getCreateRevision() == created;
        }

        public ByteString key() {
            return put.getRequestPut().getKey();
        }

        /// The revision that has created the key, which is its fencing token.
        public long token() {
            return created;
        }

        /// The header of the join, if that has taken the lock. Such a call needs no wait.
        public Optional<ResponseHeader> heldAtOnce() {
            return first && written > 0 ? Optional.of(joined) : Optional.empty();
        }

        /// Waits until the key is the oldest. A call that fails or gives up leaves the queue.
        ///
        /// @return the header of a moment at which the key held the lock; empty if the wait is over
        public Optional<ResponseHeader> await(RecipeKeys.Wait wait) {
            Optional<ResponseHeader> held = Optional.empty();
            try {
                held = heldAtOnce().or(() -> awaitOlder(wait));
                return held;
            } finally {
                if (held.isEmpty()) {
                    leave();
                }
            }
        }

        /// Removes the key of a call that has failed. One that held the lock before the call stays.
        public void leave() {
            if (written == created || (written > 0 && !first)) {
                var unchanged =
                        Compare.newBuilder()
                                .setKey(key())
                                .setTarget(Compare.CompareTarget.MOD)
                                .setModRevision(written);
                keys.cleanUp(
                        TxnRequest.newBuilder()
                                .addCompare(unchanged)
                                .addSuccess(delete(key()))
                                .build());
            }
        }

        private Optional<ResponseHeader> awaitOlder(RecipeKeys.Wait wait) {
            RequestOp older =
                    read(
                            byCreation(RangeRequest.SortOrder.DESCEND)
                                    .setMaxCreateRevision(created - 1));
            RequestOp own = read(RangeRequest.newBuilder().setKey(key()));
            while (true) {
                TxnResponse place =
                        whileQueued(wait, ifCreatedAt(key(), created, older).addSuccess(own));
                if (place.getResponses(0).getResponseRange().getKvsCount() == 0) {
                    return Optional.of(
                            found(place, 1).getModRevision() == written
                                    ? place.getHeader()
                                    : whileQueued(wait, ifCreatedAt(key(), created, put))
                                            .getHeader());
                }
                if (wait.isOver()) {
                    return Optional.empty();
                }
                long next = place.getHeader().getRevision() + 1;
                wait.watch(
                        List.of(deletion(found(place, 0).getKey(), next), deletion(key(), next)),
                        response -> response.getEventsCount() > 0 || response.getCanceled());
            }
        }

        private TxnResponse whileQueued(RecipeKeys.Wait wait, TxnRequest.Builder txn) {
            TxnResponse response = wait.step(txn.build());
            if (!response.getSucceeded()) {
                var lease =
                        LeaseTimeToLiveRequest.newBuilder().setID(put.getRequestPut().getLease());
                throw keys.failure(keys.timeToLive(lease.build()) < 0 ? EXPIRED : DELETED);
            }
            return response;
        }
    }

    private RangeRequest.Builder byCreation(RangeRequest.SortOrder order) {
        var all = RangeRequest.newBuilder().setKey(prefix).setRangeEnd(end());
        return all.setLimit(1).setSortTarget(RangeRequest.SortTarget.CREATE).setSortOrder(order);
    }

    /// The successor of the slash.
    private ByteString end() {
        return name.concat(ByteString.copyFromUtf8("0"));
    }

    private static KeyValue found(TxnResponse response, int operation) {
        return response.getResponses(operation).getResponseRange().getKvs(0);
    }

    private static WatchCreateRequest deletion(ByteString key, long from) {
        var watcher = WatchCreateRequest.newBuilder().setKey(key).setStartRevision(from);
        return watcher.addFilters(WatchCreateRequest.FilterType.NOPUT).build();
    }

    /// @param revision 0 if the key must not exist
    static TxnRequest.Builder ifCreatedAt(ByteString key, long revision, RequestOp operation) {
        var created = Compare.newBuilder().setKey(key).setTarget(Compare.CompareTarget.CREATE);
        return TxnRequest.newBuilder()
                .addCompare(created.setCreateRevision(revision))
                .addSuccess(operation);
    }

    static RequestOp put(ByteString key, ByteString value, long lease) {
        var put = PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease);
        return RequestOp.newBuilder().setRequestPut(put).build();
    }

    static RequestOp delete(ByteString key) {
        var delete = DeleteRangeRequest.newBuilder().setKey(key);
        return RequestOp.newBuilder().setRequestDeleteRange(delete).build();
    }

    private static RequestOp read(RangeRequest.Builder range) {
        return RequestOp.newBuilder().setRequestRange(range.setKeysOnly(true)).build();
    }
}
