package io.leme.store.rpc.recipe;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.StatusException;
import io.leme.wire.kv.Event;
import io.leme.wire.kv.KeyValue;
import io.leme.wire.rpc.Compare;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The keys under the name of a lock or an election, in the order of their creation. The owner of
/// the oldest key is first. Each key is the name, a slash and the owner's lease in hex, as in the
/// recipes of etcd's clients, so that clients which run a recipe themselves are in the same queue.
final class LockQueue {
    private static final Logger LOG = LoggerFactory.getLogger(LockQueue.class);

    private final LoopbackClient client;
    private final ByteString prefix;

    /// The position of a key in the queue.
    ///
    /// @param header the header of the transaction that read the position
    /// @param revision the create revision of the key
    /// @param present the key, if it existed before
    /// @param first the first key of the queue, without its value
    record Position(
            ResponseHeader header,
            long revision,
            Optional<KeyValue> present,
            Optional<KeyValue> first) {
        boolean isFirst() {
            return first.isEmpty() || first.get().getCreateRevision() == revision;
        }
    }

    LockQueue(LoopbackClient client, ByteString name) {
        this.client = client;
        this.prefix = name.concat(ByteString.copyFromUtf8("/"));
    }

    ByteString key(long lease) {
        return prefix.concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
    }

    /// Adds a key at the end of the queue, or finds the one that the lease already has.
    Position join(long lease, ByteString value) throws StatusException {
        ByteString key = key(lease);
        // A caller that waits holds no value of another.
        RangeRequest oldest = oldest().toBuilder().setKeysOnly(true).build();
        TxnResponse response =
                txnToItsEnd(
                        putIfCreatedAt(key, 0, value, lease)
                                .addSuccess(read(oldest))
                                .addFailure(read(RangeRequest.newBuilder().setKey(key).build()))
                                .addFailure(read(oldest))
                                .build());
        Optional<KeyValue> present =
                response.getSucceeded()
                        ? Optional.empty()
                        : Optional.of(response.getResponses(0).getResponseRange().getKvs(0));
        return new Position(
                response.getHeader(),
                present.map(KeyValue::getCreateRevision).orElse(response.getHeader().getRevision()),
                present,
                response.getResponses(1).getResponseRange().getKvsList().stream().findFirst());
    }

    /// Is not cancelled with the call, because the response is needed to delete the key then.
    private TxnResponse txnToItsEnd(TxnRequest request) throws StatusException {
        Context detached = Context.current().fork();
        Context ofCall = detached.attach();
        try {
            return client.txn(request);
        } finally {
            detached.detach(ofCall);
        }
    }

    /// Waits until no key is older than the one that was created at `revision`.
    void awaitFirst(long revision) throws StatusException {
        while (true) {
            var older =
                    client.range(
                            firstByCreation(RangeRequest.SortOrder.DESCEND)
                                    .setMaxCreateRevision(revision - 1)
                                    .setKeysOnly(true)
                                    .build());
            if (older.getKvsCount() == 0) {
                return;
            }
            client.watch(
                    WatchCreateRequest.newBuilder()
                            .setKey(older.getKvs(0).getKey())
                            .setStartRevision(older.getHeader().getRevision())
                            .build(),
                    (header, event) -> event.getType() == Event.EventType.DELETE);
        }
    }

    /// Deletes the key of a call that has failed, even if the caller has disconnected. A key that a
    /// later call with the same lease has created stays.
    void leave(ByteString key, long revision) {
        Context.current()
                .fork()
                .run(() -> {
                    try {
                        client.txn(deleteIfCreatedAt(key, revision));
                    } catch (StatusException failure) {
                        LOG.warn(
                                "cannot delete a key; it ends with its lease: {} {}",
                                failure.getStatus().getCode(),
                                failure.getStatus().getDescription());
                    }
                });
    }

    RangeRequest oldest() {
        return firstByCreation(RangeRequest.SortOrder.ASCEND).build();
    }

    ByteString prefix() {
        return prefix;
    }

    /// The end of the range of all keys: the successor of the slash.
    ByteString end() {
        return prefix.substring(0, prefix.size() - 1).concat(ByteString.copyFromUtf8("0"));
    }

    private RangeRequest.Builder firstByCreation(RangeRequest.SortOrder order) {
        var all = RangeRequest.newBuilder().setKey(prefix).setRangeEnd(end());
        return all.setLimit(1).setSortTarget(RangeRequest.SortTarget.CREATE).setSortOrder(order);
    }

    private static Compare createdAt(ByteString key, long revision) {
        return Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.CREATE)
                .setResult(Compare.CompareResult.EQUAL)
                .setCreateRevision(revision)
                .build();
    }

    static TxnRequest deleteIfCreatedAt(ByteString key, long revision) {
        return TxnRequest.newBuilder()
                .addCompare(createdAt(key, revision))
                .addSuccess(
                        RequestOp.newBuilder()
                                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key)))
                .build();
    }

    static TxnRequest.Builder putIfCreatedAt(
            ByteString key, long revision, ByteString value, long lease) {
        var put = PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease);
        return TxnRequest.newBuilder()
                .addCompare(createdAt(key, revision))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put));
    }

    private static RequestOp read(RangeRequest range) {
        return RequestOp.newBuilder().setRequestRange(range).build();
    }
}
