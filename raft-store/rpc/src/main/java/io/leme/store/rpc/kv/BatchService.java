package io.leme.store.rpc.kv;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.leme.store.consensus.groupcommit.ProposalGroup;
import io.leme.store.rpc.call.AuthorInterceptor;
import io.leme.wire.batch.BatchGrpc;
import io.leme.wire.batch.BatchedTxn;
import io.leme.wire.batch.TxnOutcome;
import io.leme.wire.batch.TxnsRequest;
import io.leme.wire.batch.TxnsResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.TxnResponse;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/// Leme's Batch service. Each transaction is handed to the handler of `KV.Txn` as a call of its
/// own, so it passes the same checks.
///
/// Threads: transactions may end on any.
public final class BatchService implements ServerCallHandler<TxnsRequest, TxnsResponse> {
    private static final int MAX_TXNS = 128;

    private final ServerCallHandler<TxnRequest, TxnResponse> handler;

    private BatchService(ServerCallHandler<TxnRequest, TxnResponse> handler) {
        this.handler = handler;
    }

    /// @param keyValues the KV service, with the interceptors that look at a single transaction
    @SuppressWarnings("unchecked") // The name of a method decides its types.
    public static ServerServiceDefinition around(ServerServiceDefinition keyValues) {
        var txn =
                (ServerCallHandler<TxnRequest, TxnResponse>)
                        keyValues
                                .getMethod(KVGrpc.getTxnMethod().getFullMethodName())
                                .getServerCallHandler();
        return ServerServiceDefinition.builder(BatchGrpc.getServiceDescriptor())
                .addMethod(BatchGrpc.getTxnsMethod(), new BatchService(txn))
                .build();
    }

    @Override
    public ServerCall.Listener<TxnsRequest> startCall(
            ServerCall<TxnsRequest, TxnsResponse> call, Metadata headers) {
        return ServerCalls.<TxnsRequest, TxnsResponse>asyncUnaryCall(
                        (request, observer) -> run(request, observer, call, headers))
                .startCall(call, headers);
    }

    private void run(
            TxnsRequest request,
            StreamObserver<TxnsResponse> observer,
            ServerCall<?, ?> call,
            Metadata headers) {
        List<BatchedTxn> txns = request.getTxnsList();
        if (txns.size() > MAX_TXNS
                || !txns.stream().allMatch(each -> returnsNoKeys(each.getTxn()))) {
            observer.onError(
                    Status.INVALID_ARGUMENT
                            .withDescription(
                                    "a batch has at most 128 transactions, which return no keys")
                            .asException());
            return;
        }
        List<CompletableFuture<TxnOutcome>> outcomes =
                ProposalGroup.of(
                        () -> txns.stream().map(each -> start(each, call, headers)).toList());
        var _ =
                CompletableFuture.allOf(outcomes.toArray(CompletableFuture<?>[]::new))
                        .thenRun(() -> {
                            var response = TxnsResponse.newBuilder();
                            outcomes.forEach(each -> response.addOutcomes(each.resultNow()));
                            observer.onNext(response.build());
                            observer.onCompleted();
                        });
    }

    private CompletableFuture<TxnOutcome> start(
            BatchedTxn txn, ServerCall<?, ?> call, Metadata headers) {
        var own = new Metadata();
        own.merge(headers);
        if (txn.hasAuthor()) {
            own.put(AuthorInterceptor.HEADER, txn.getAuthor().toByteArray());
        }
        var single = new SingleCall(call);
        ServerCall.Listener<TxnRequest> listener = handler.startCall(single, own);
        listener.onMessage(txn.getTxn());
        listener.onHalfClose();
        return single.outcome;
    }

    /// So the responses are small, and need no account of their memory.
    private static boolean returnsNoKeys(TxnRequest txn) {
        return returnNoKeys(txn.getSuccessList()) && returnNoKeys(txn.getFailureList());
    }

    private static boolean returnNoKeys(List<RequestOp> operations) {
        for (RequestOp each : operations) {
            if (each.hasRequestRange()
                    || each.getRequestPut().getPrevKv()
                    || each.getRequestDeleteRange().getPrevKv()
                    || (each.hasRequestTxn() && !returnsNoKeys(each.getRequestTxn()))) {
                return false;
            }
        }
        return true;
    }

    /// One transaction, from the connection of its batch.
    private static final class SingleCall extends ServerCall<TxnRequest, TxnResponse> {
        private final ServerCall<?, ?> batch;
        private final CompletableFuture<TxnOutcome> outcome = new CompletableFuture<>();
        private final TxnOutcome.Builder result = TxnOutcome.newBuilder();

        SingleCall(ServerCall<?, ?> batch) {
            this.batch = batch;
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(TxnResponse response) {
            result.setResponse(response);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (!status.isOk()) {
                result.clearResponse()
                        .setCode(status.getCode().value())
                        .setMessage(Objects.requireNonNullElse(status.getDescription(), ""));
            }
            outcome.complete(result.build());
        }

        @Override
        public boolean isCancelled() {
            return batch.isCancelled();
        }

        @Override
        public io.grpc.Attributes getAttributes() {
            return batch.getAttributes();
        }

        @Override
        public MethodDescriptor<TxnRequest, TxnResponse> getMethodDescriptor() {
            return KVGrpc.getTxnMethod();
        }
    }
}
