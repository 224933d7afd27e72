package io.leme.store.rpc.recipe;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.leme.store.error.StoreError;
import io.leme.store.rpc.call.Statuses;
import io.leme.wire.kv.Event;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.DeleteRangeResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import org.jspecify.annotations.Nullable;

/// A blocking client of this member's own services, for recipes that take several requests. Calls
/// are cancelled with the gRPC context in which they are made.
public final class LoopbackClient {
    private static final long SESSION_TTL_SECONDS = 60;

    private final KVGrpc.KVBlockingV2Stub keys;
    private final LeaseGrpc.LeaseBlockingV2Stub leases;
    private final WatchGrpc.WatchBlockingV2Stub watches;

    /// Takes each event, with the header of its response. Returns true to end the watch.
    @FunctionalInterface
    interface EventVisitor {
        boolean visit(ResponseHeader header, Event event) throws StatusException;
    }

    public LoopbackClient(Channel channel) {
        this.keys = KVGrpc.newBlockingV2Stub(channel);
        this.leases = LeaseGrpc.newBlockingV2Stub(channel);
        this.watches = WatchGrpc.newBlockingV2Stub(channel);
    }

    RangeResponse range(RangeRequest request) throws StatusException {
        return keys.range(request);
    }

    TxnResponse txn(TxnRequest request) throws StatusException {
        return keys.txn(request);
    }

    DeleteRangeResponse delete(ByteString key) throws StatusException {
        return keys.deleteRange(DeleteRangeRequest.newBuilder().setKey(key).build());
    }

    /// The given lease, or for 0 a new one of one minute, which is not renewed.
    long session(long lease) throws StatusException {
        return lease != 0
                ? lease
                : leases.leaseGrant(
                                LeaseGrantRequest.newBuilder().setTTL(SESSION_TTL_SECONDS).build())
                        .getID();
    }

    /// Passes the events from the start revision on to `events`, until that returns true.
    ///
    /// @throws StatusException when the watcher is cancelled by the server
    void watch(WatchCreateRequest request, EventVisitor events) throws StatusException {
        BlockingClientCall<WatchRequest, WatchResponse> call = watches.watch();
        try {
            call.write(WatchRequest.newBuilder().setCreateRequest(request).build());
            while (true) {
                WatchResponse response = call.read();
                if (response == null || response.getCanceled()) {
                    throw ended(response);
                }
                for (Event event : response.getEventsList()) {
                    if (events.visit(response.getHeader(), event)) {
                        return;
                    }
                }
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(stopping).asException();
        } finally {
            call.cancel("the watch has ended", null);
        }
    }

    private static StatusException ended(@Nullable WatchResponse last) {
        if (last == null) {
            return Status.UNAVAILABLE.withDescription("etcdserver: watch ended").asException();
        }
        if (last.getCompactRevision() != 0) {
            return Statuses.of(StoreError.COMPACTED).asException();
        }
        return Status.UNKNOWN.withDescription(last.getCancelReason()).asException();
    }
}
