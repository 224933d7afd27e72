package io.leme.store.rpc.call;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import io.leme.store.error.StoreErrorException;
import io.leme.store.rpc.telemetry.CurrentStages;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends results and errors to the observer of a call.
public final class Responder {
    /// Clients get this text for an unexpected exception; the log has the details.
    public static final String INTERNAL_ERROR = "etcdserver: internal error";

    private static final Logger LOG = LoggerFactory.getLogger(Responder.class);

    private Responder() {}

    public static <T, RespT> void send(
            CompletableFuture<T> result,
            Function<T, RespT> toResponse,
            StreamObserver<RespT> observer) {
        var _ =
                result.thenApply(toResponse)
                        .whenComplete((message, failure) -> complete(message, failure, observer));
    }

    /// Like the other `send`, and makes the stages of `result` available to the interceptors that
    /// see the call close.
    public static <T, RespT> void send(
            CompletableFuture<T> result,
            Function<T, RespT> toResponse,
            StreamObserver<RespT> observer,
            CurrentStages current) {
        var _ =
                result.thenApply(toResponse)
                        .whenComplete((message, failure) -> {
                            current.begin(result);
                            try {
                                complete(message, failure, observer);
                            } finally {
                                current.end();
                            }
                        });
    }

    /// Ends a call whose response has been sent already, or could not be sent because of a failure.
    public static void end(
            CompletableFuture<?> streamed, StreamObserver<?> observer, CurrentStages current) {
        var _ =
                streamed.whenComplete((done, failure) -> {
                    current.begin(streamed);
                    try {
                        if (failure != null) {
                            observer.onError(error(failure));
                        } else {
                            observer.onCompleted();
                        }
                    } finally {
                        current.end();
                    }
                });
    }

    public static <RespT> void send(RespT message, StreamObserver<RespT> observer) {
        observer.onNext(message);
        observer.onCompleted();
    }

    private static <RespT> void complete(
            RespT message, @Nullable Throwable failure, StreamObserver<RespT> observer) {
        if (failure != null) {
            observer.onError(error(failure));
        } else {
            send(message, observer);
        }
    }

    public static StatusException error(Throwable failure) {
        return status(failure).asException();
    }

    public static Status status(Throwable failure) {
        Throwable cause = StoreErrorException.causeOf(failure);
        if (cause instanceof StoreErrorException known) {
            return Statuses.of(known.error()).withDescription(known.getMessage());
        }
        LOG.error("a request failed with an unexpected exception", cause);
        return Status.INTERNAL.withDescription(INTERNAL_ERROR);
    }
}
