package io.leme.bench.micro;

import io.grpc.stub.StreamObserver;
import io.leme.bench.ceiling.CeilingMain;
import io.leme.client.LemeClient;
import io.leme.common.lifecycle.Closer;
import io.leme.store.rpc.call.LoopbackServer;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import io.leme.wire.space.Space;
import io.leme.wire.space.SpaceUsage;
import io.leme.wire.space.SpacesGrpc;
import java.util.List;

/// A member in this process that keeps nothing, and accepts each guarded put at once.
final class EchoStore extends CeilingMain.EmptyKv implements SpacesGrpc.AsyncService {
    /// Starts a member, and returns its client.
    static LemeClient start(Closer closer) {
        var store = new EchoStore();
        LoopbackServer server =
                closer.add(
                        LoopbackServer.open(
                                List.of(store.bindService(), SpacesGrpc.bindService(store)),
                                List.of(),
                                Integer.MAX_VALUE,
                                "gateway"));
        return closer.add(LemeClient.builder().endpoints("in-process:" + server.name()).build());
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
        var answer = TxnResponse.newBuilder().setSucceeded(true).setHeader(header());
        answer.addResponsesBuilder().getResponsePutBuilder().setHeader(header());
        answer(observer, answer.build());
    }

    @Override
    public void usage(Space request, StreamObserver<SpaceUsage> observer) {
        answer(observer, SpaceUsage.getDefaultInstance());
    }
}
