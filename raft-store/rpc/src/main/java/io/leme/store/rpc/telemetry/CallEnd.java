package io.leme.store.rpc.telemetry;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// Reports the end of a call exactly once: when the service closes it, or when the client cancels
/// it. Most streams end by a cancellation, after which services do not close them.
///
/// Threads: any.
final class CallEnd {
    private final Consumer<Status> observer;
    private final AtomicBoolean reported = new AtomicBoolean();

    private CallEnd(Consumer<Status> observer) {
        this.observer = observer;
    }

    /// Starts a call, and passes its status to `observer` when it ends.
    static <ReqT, RespT> ServerCall.Listener<ReqT> observe(
            ServerCall<ReqT, RespT> call,
            Metadata metadata,
            ServerCallHandler<ReqT, RespT> next,
            Consumer<Status> observer) {
        CallEnd end = new CallEnd(observer);
        ServerCall<ReqT, RespT> observed =
                new SimpleForwardingServerCall<>(call) {
                    @Override
                    public void close(Status status, Metadata trailers) {
                        super.close(status, trailers);
                        end.report(status);
                    }
                };
        return new SimpleForwardingServerCallListener<>(next.startCall(observed, metadata)) {
            @Override
            public void onCancel() {
                end.report(Status.CANCELLED);
                super.onCancel();
            }
        };
    }

    private void report(Status status) {
        if (reported.compareAndSet(false, true)) {
            observer.accept(status);
        }
    }
}
