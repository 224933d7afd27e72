package io.leme.store.rpc.recipe;

import io.grpc.stub.StreamObserver;
import io.leme.common.recipe.Recipes;
import io.leme.store.rpc.call.BlockingCall;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.lock.LockResponse;
import io.leme.wire.lock.UnlockRequest;
import io.leme.wire.lock.UnlockResponse;

/// etcd's Lock service.
public final class LockService extends LockGrpc.LockImplBase {
    private final LoopbackClient client;

    public LockService(LoopbackClient client) {
        this.client = client;
    }

    @Override
    public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
        BlockingCall.respond(() -> new Recipes(client).lock(request).await(client), observer);
    }

    @Override
    public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> observer) {
        BlockingCall.respond(() -> new Recipes(client).unlock(request), observer);
    }
}
