package io.leme.store.rpc.top;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.leme.common.top.TrafficMeter;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.call.Statuses;
import io.leme.store.rpc.kv.ResponseSizes;
import io.leme.store.service.CallerAuthenticator;
import io.leme.wire.rpc.SnapshotResponse;
import io.leme.wire.rpc.TxnResponse;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// Counts calls in a [TrafficMeter], while the meter is being read. It runs before the interceptors
/// that refuse calls, so that a call counts with any outcome.
///
/// It also adds the [CallOrigin] to the context, by which requests are queued. A stream is always
/// prepared for counting, because that may begin while it is open.
public final class TrafficInterceptor implements ServerInterceptor {
    private final TrafficMeter meter;
    private final CallerAuthenticator callers;

    public TrafficInterceptor(TrafficMeter meter, CallerAuthenticator callers) {
        this.meter = meter;
        this.callers = callers;
    }

    @Override
    public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
            ServerCall<ReqT, RespT> call, Metadata metadata, ServerCallHandler<ReqT, RespT> next) {
        MethodDescriptor.MethodType type = call.getMethodDescriptor().getType();
        CallOrigin origin;
        try {
            origin = new CallOrigin(call, metadata, callers);
        } catch (StoreErrorException invalid) {
            call.close(Statuses.of(invalid.error()), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        Context named = Context.current().withValue(CallOrigin.CURRENT, origin);
        if (type == MethodDescriptor.MethodType.UNARY && !meter.isCounting()) {
            return Contexts.interceptCall(named, call, metadata, next);
        }
        var load = new CallLoad(meter, call.getMethodDescriptor(), origin);
        if (!type.clientSendsOneMessage()) {
            return new CountedRequests<>(next.startCall(call, metadata), load);
        }
        var counted = new CountedCall<>(call, load);
        return new SimpleForwardingServerCallListener<>(
                Contexts.interceptCall(named, counted, metadata, next)) {
            @Override
            public void onMessage(ReqT message) {
                counted.request = message;
                super.onMessage(message);
            }

            @Override
            public void onCancel() {
                counted.end(false);
                super.onCancel();
            }
        };
    }

    /// Counts each request of a stream, and a stream that ends without one. Its responses are left
    /// alone: the watch service counts its events itself.
    private final class CountedRequests<ReqT> extends SimpleForwardingServerCallListener<ReqT> {
        private final CallLoad load;
        private boolean hasRequest;

        CountedRequests(ServerCall.Listener<ReqT> service, CallLoad load) {
            super(service);
            this.load = load;
        }

        @Override
        public void onMessage(ReqT message) {
            hasRequest = true;
            if (meter.isCounting()) {
                load.countKeyless(CallLoad.size(message));
            }
            super.onMessage(message);
        }

        @Override
        public void onCancel() {
            end();
            super.onCancel();
        }

        @Override
        public void onComplete() {
            end();
            super.onComplete();
        }

        private void end() {
            if (!hasRequest && meter.isCounting()) {
                load.countKeyless(0);
            }
        }
    }

    /// The threads that use it follow each other: the request, the responses, the end. Only a
    /// cancellation comes at any time, and may miss the last bytes.
    private final class CountedCall<ReqT, RespT> extends SimpleForwardingServerCall<ReqT, RespT> {
        private final CallLoad load;
        private final AtomicBoolean ended = new AtomicBoolean();
        private @Nullable Object request;
        private @Nullable TxnResponse executed;
        private long responseBytes;

        CountedCall(ServerCall<ReqT, RespT> call, CallLoad load) {
            super(call);
            this.load = load;
        }

        @Override
        public void sendMessage(RespT message) {
            switch (message) {
                case TxnResponse txn -> executed = txn;
                // A snapshot takes too long to be counted at its end.
                case SnapshotResponse piece -> {
                    if (meter.isCounting()) {
                        load.countKeyless(piece.getSerializedSize());
                    }
                }
                default -> responseBytes += ResponseSizes.beforeSending(message);
            }
            super.sendMessage(message);
            responseBytes += ResponseSizes.afterSending(message);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            end(status.isOk());
            super.close(status, trailers);
        }

        void end(boolean succeeded) {
            if (meter.isCounting() && ended.compareAndSet(false, true)) {
                load.countCall(request, executed, responseBytes, succeeded);
            }
        }
    }
}
