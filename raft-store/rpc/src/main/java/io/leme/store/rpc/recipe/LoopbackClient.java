package io.leme.store.rpc.recipe;

import io.grpc.Channel;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.leme.common.recipe.RecipeKeys;
import io.leme.store.rpc.call.BlockingCall;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseTimeToLiveRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.util.List;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A blocking client of this member's own services, for recipes that take several requests. Calls
/// are cancelled with the gRPC context in which they are made.
public final class LoopbackClient implements RecipeKeys, RecipeKeys.Wait {
    private static final Logger LOG = LoggerFactory.getLogger(LoopbackClient.class);

    private final KVGrpc.KVBlockingStub keys;
    private final LeaseGrpc.LeaseBlockingStub leases;
    private final WatchGrpc.WatchBlockingV2Stub watches;

    public LoopbackClient(Channel channel) {
        this.keys = KVGrpc.newBlockingStub(channel);
        this.leases = LeaseGrpc.newBlockingStub(channel);
        this.watches = WatchGrpc.newBlockingV2Stub(channel);
    }

    @Override
    public RangeResponse range(RangeRequest request) {
        return keys.range(request);
    }

    /// Is not cancelled with the call, because the response is needed to delete the key then.
    @Override
    public TxnResponse txn(TxnRequest request) {
        Context detached = Context.current().fork();
        Context ofCall = detached.attach();
        try {
            return keys.txn(request);
        } finally {
            detached.detach(ofCall);
        }
    }

    @Override
    public void cleanUp(TxnRequest request) {
        try {
            var _ = txn(request);
        } catch (StatusRuntimeException failure) {
            LOG.warn("cannot delete a key; it ends with its lease: {}", failure.getMessage());
        }
    }

    @Override
    public long grant(LeaseGrantRequest request) {
        return leases.leaseGrant(request).getID();
    }

    @Override
    public long timeToLive(LeaseTimeToLiveRequest request) {
        return leases.leaseTimeToLive(request).getTTL();
    }

    @Override
    public boolean isAbandoned() {
        return Context.current().isCancelled();
    }

    @Override
    public RuntimeException failure(String text) {
        return Status.UNKNOWN.withDescription(text).asRuntimeException();
    }

    @Override
    public TxnResponse step(TxnRequest request) {
        return keys.txn(request);
    }

    @Override
    public boolean isOver() {
        return false;
    }

    @Override
    public void watch(List<WatchCreateRequest> watchers, Predicate<WatchResponse> isLast) {
        BlockingClientCall<WatchRequest, WatchResponse> call = watches.watch();
        try {
            for (WatchCreateRequest each : watchers) {
                call.write(WatchRequest.newBuilder().setCreateRequest(each).build());
            }
            WatchResponse response;
            do {
                response = call.read();
                if (response == null || (response.getCreated() && response.getCanceled())) {
                    throw failure(
                            response == null
                                    ? "etcdserver: watch ended"
                                    : response.getCancelReason());
                }
            } while (!isLast.test(response));
        } catch (StatusException failure) {
            throw failure.getStatus().asRuntimeException();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw Status.CANCELLED.withCause(stopping).asRuntimeException();
        } finally {
            call.cancel("the watch has ended", null);
        }
    }

    static <T> T unchecked(BlockingCall.Steps<T> steps) {
        try {
            return steps.run();
        } catch (StatusException failure) {
            throw failure.getStatus().asRuntimeException();
        }
    }
}
