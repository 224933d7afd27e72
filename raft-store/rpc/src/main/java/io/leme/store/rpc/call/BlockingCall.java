package io.leme.store.rpc.call;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;

/// Runs calls that may block, for example to wait for other clients, each on a virtual thread of
/// its own.
public final class BlockingCall {
    private BlockingCall() {}

    /// Computes the response of a call; may block.
    @FunctionalInterface
    public interface Steps<RespT> {
        RespT run() throws StatusException;
    }

    /// Sends the responses of a call; may block.
    @FunctionalInterface
    public interface Sender {
        void send() throws StatusException;
    }

    /// Sends the result of `steps`, which are usually several requests to this member's own
    /// services.
    ///
    /// etcd runs such recipes with its own client, whose errors lose their code on the way: all of
    /// them reach the caller as UNKNOWN, with their text.
    public static <RespT> void respond(Steps<RespT> steps, StreamObserver<RespT> observer) {
        // With a cancel handler, a response after the cancellation is dropped instead of throwing.
        ((ServerCallStreamObserver<RespT>) observer).setOnCancelHandler(() -> {});
        start(() -> Responder.send(steps.run(), observer), observer);
    }

    /// Like [#respond], for steps that send their responses themselves.
    // Unexpected exceptions have to reach the client, too.
    @SuppressWarnings("IllegalCatch")
    public static <RespT> void start(Sender steps, StreamObserver<RespT> observer) {
        Thread.ofVirtual()
                .name("recipe")
                .start(
                        Context.current()
                                .wrap(() -> {
                                    try {
                                        steps.send();
                                    } catch (StatusException | StatusRuntimeException failure) {
                                        observer.onError(withoutCode(failure));
                                    } catch (RuntimeException failure) {
                                        observer.onError(Responder.error(failure));
                                    }
                                }));
    }

    public static StatusException failure(String text) {
        return Status.UNKNOWN.withDescription(text).asException();
    }

    private static StatusException withoutCode(Exception failure) {
        Status status = Status.fromThrowable(failure);
        return (status.getCode() == Status.Code.CANCELLED
                        ? status
                        : Status.UNKNOWN.withDescription(status.getDescription()))
                .asException();
    }
}
