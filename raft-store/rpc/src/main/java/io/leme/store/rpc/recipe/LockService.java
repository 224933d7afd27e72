package io.leme.store.rpc.recipe;

import com.google.protobuf.ByteString;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.leme.store.rpc.call.BlockingCall;
import io.leme.store.rpc.recipe.LockQueue.Position;
import io.leme.wire.lock.LockGrpc;
import io.leme.wire.lock.LockRequest;
import io.leme.wire.lock.LockResponse;
import io.leme.wire.lock.UnlockRequest;
import io.leme.wire.lock.UnlockResponse;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.ResponseHeader;

/// etcd's Lock service: the owner of the oldest key under a name holds the lock.
public final class LockService extends LockGrpc.LockImplBase {
    private final LoopbackClient client;

    public LockService(LoopbackClient client) {
        this.client = client;
    }

    @Override
    public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
        BlockingCall.respond(() -> lock(request), observer);
    }

    @Override
    public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> observer) {
        BlockingCall.respond(
                () ->
                        UnlockResponse.newBuilder()
                                .setHeader(client.delete(request.getKey()).getHeader())
                                .build(),
                observer);
    }

    private LockResponse lock(LockRequest request) throws StatusException {
        long lease = client.session(request.getLease());
        LockQueue queue = new LockQueue(client, request.getName());
        Position position = queue.join(lease, ByteString.EMPTY);
        ResponseHeader header =
                position.isFirst()
                        ? position.header()
                        : awaitLock(queue, position, queue.key(lease));
        return LockResponse.newBuilder().setHeader(header).setKey(queue.key(lease)).build();
    }

    private ResponseHeader awaitLock(LockQueue queue, Position position, ByteString key)
            throws StatusException {
        RangeResponse locked;
        try {
            queue.awaitFirst(position.revision());
            locked = client.range(RangeRequest.newBuilder().setKey(key).build());
        } catch (StatusException failure) {
            queue.leave(key, position.revision());
            throw failure;
        }
        if (locked.getKvsCount() == 0) {
            throw BlockingCall.failure("mutex: session is expired");
        }
        return locked.getHeader();
    }
}
