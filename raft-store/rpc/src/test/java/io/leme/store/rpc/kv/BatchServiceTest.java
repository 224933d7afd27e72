package io.leme.store.rpc.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptors;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.leme.common.top.TrafficMeter;
import io.leme.store.fairness.Requester;
import io.leme.store.rpc.top.CallOrigin;
import io.leme.store.rpc.top.TrafficInterceptor;
import io.leme.wire.batch.BatchGrpc;
import io.leme.wire.batch.BatchedTxn;
import io.leme.wire.batch.TxnsRequest;
import io.leme.wire.batch.TxnsResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BatchServiceTest {
    private final List<Requester> waiting = new ArrayList<>();
    private boolean cancelled;

    /// Group commit drops the writes of cancelled requesters. Only the call is cancelled here, and
    /// no context, as on the fast path.
    @Test
    @SuppressWarnings("unchecked")
    void theWaitingWritesOfABatchAreCancelledWithItsCall() {
        var traffic = new TrafficInterceptor(new TrafficMeter(() -> 0, Random::new), null);
        var handler =
                (ServerCallHandler<TxnsRequest, TxnsResponse>)
                        BatchService.around(ServerInterceptors.intercept(new Queueing(), traffic))
                                .getMethod(BatchGrpc.getTxnsMethod().getFullMethodName())
                                .getServerCallHandler();
        var listener = handler.startCall(new BatchCall(), new Metadata());
        var txn = BatchedTxn.getDefaultInstance();
        listener.onMessage(TxnsRequest.newBuilder().addTxns(txn).addTxns(txn).build());
        listener.onHalfClose();
        assertThat(waiting).hasSize(2).noneMatch(Requester::isCancelled);

        cancelled = true;

        assertThat(waiting).allMatch(Requester::isCancelled);
    }

    private final class Queueing extends KVGrpc.KVImplBase {
        @Override
        public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
            waiting.add(CallOrigin.currentRequester(""));
        }
    }

    private final class BatchCall extends ServerCall<TxnsRequest, TxnsResponse> {
        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(TxnsResponse message) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return cancelled;
        }

        @Override
        public MethodDescriptor<TxnsRequest, TxnsResponse> getMethodDescriptor() {
            return BatchGrpc.getTxnsMethod();
        }
    }
}
