package io.leme.store.rpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.leme.store.base.BytePool;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.Statuses;
import io.leme.store.rpc.kv.ResponseSizes;
import io.leme.store.rpc.limit.ResponseMemory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Fails a call whose response does not fit into [ResponseMemory]. It intercepts the calls of gRPC
/// on the port, and those that the JSON gateway makes for HTTP and WebSockets.
record ResponseAdmission(ResponseMemory memory) implements ServerInterceptor, ClientInterceptor {
    /// JSON takes up to three times the bytes of a message, and is copied on its way.
    private static final int JSON_FACTOR = 4;

    /// The events of a stream are smaller than keys with values, and lines are copied once more.
    private static final int JSON_STREAM_FACTOR = 6;

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
        return next.startCall(new AdmittedCall<>(call), headers);
    }

    @Override
    public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
            MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
        Executor converting = options.getExecutor();
        CallOptions direct = converting == null ? options : options.withExecutor(Runnable::run);
        return new SimpleForwardingClientCall<>(next.newCall(method, direct)) {
            @Override
            public void start(Listener<RespT> converter, Metadata headers) {
                super.start(new AdmittedJson<>(converter, this, method, converting), headers);
            }
        };
    }

    /// Any unary call but a range may be a committed write, so its error must not mean a refusal.
    private static StoreError refusal(MethodDescriptor<?, ?> method) {
        return method.getType().serverSendsOneMessage()
                        && !"Range".equals(method.getBareMethodName())
                ? StoreError.RESULT_TOO_LARGE
                : StoreError.NO_ROOM_FOR_ANSWER;
    }

    private final class AdmittedCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {
        private boolean refused;
        private boolean closedByGrpc;

        AdmittedCall(ServerCall<ReqT, RespT> call) {
            super(call);
        }

        /// The sender of a stream gets an exception, so that it stops.
        @Override
        public void sendMessage(RespT message) {
            long bytes = ResponseSizes.beforeSending(message);
            if (bytes < BytePool.SMALL_BYTES) {
                super.sendMessage(message);
                return;
            }
            try {
                refused = !memory.admit(bytes, () -> super.sendMessage(message));
            } catch (OutOfMemoryError noBuffer) {
                refused = true;
                closedByGrpc = true;
            }
            if (refused && !getMethodDescriptor().getType().serverSendsOneMessage()) {
                throw new StoreErrorException(refusal(getMethodDescriptor()));
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            if (!closedByGrpc) {
                super.close(
                        refused && status.isOk()
                                ? Statuses.of(refusal(getMethodDescriptor()))
                                : status,
                        trailers);
            }
        }
    }

    /// Passes messages to the executor of the call itself, so that they hold heap while they wait
    /// for it.
    private final class AdmittedJson<RespT> extends SimpleForwardingClientCallListener<RespT> {
        private final ClientCall<?, RespT> call;
        private final MethodDescriptor<?, RespT> method;
        private final @Nullable Executor converting;
        private CompletableFuture<?> previous = CompletableFuture.completedFuture(null);
        private boolean refused;

        AdmittedJson(
                ClientCall.Listener<RespT> converter,
                ClientCall<?, RespT> call,
                MethodDescriptor<?, RespT> method,
                @Nullable Executor converting) {
            super(converter);
            this.call = call;
            this.method = method;
            this.converting = converting;
        }

        @Override
        public void onMessage(RespT message) {
            long size = ResponseSizes.beforeSending(message);
            if (size < BytePool.SMALL_BYTES) {
                inOrder(() -> super.onMessage(message));
                return;
            }
            long bytes =
                    size
                            * (method.getType().serverSendsOneMessage()
                                    ? JSON_FACTOR
                                    : JSON_STREAM_FACTOR);
            ResponseMemory.HeapHold hold = memory.holdHeap(bytes);
            inOrder(() -> {
                try (hold) {
                    refused = !memory.admit(bytes, () -> super.onMessage(message));
                }
                if (refused) {
                    call.cancel("no memory for the response", null);
                }
            });
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            inOrder(() -> super.onClose(refused ? Statuses.of(refusal(method)) : status, trailers));
        }

        private void inOrder(Runnable event) {
            if (converting == null) {
                event.run();
                return;
            }
            previous =
                    previous.thenRunAsync(event, converting)
                            .exceptionally(failure -> {
                                call.cancel("the response could not be written", failure);
                                return null;
                            });
        }
    }
}
