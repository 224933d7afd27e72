package io.leme.testbed.cluster;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/// The outcome of a call.
public sealed interface CallOutcome<T> {
    record Answered<T>(T response) implements CallOutcome<T> {}

    /// @param error the server's text, or gRPC's
    record Failed<T>(Status.Code code, String error) implements CallOutcome<T> {}

    /// Sends one request, and waits for one response, also if the method has streams.
    static <Q, R> CallOutcome<R> of(
            Channel channel, MethodDescriptor<Q, R> method, Q request, Duration deadline) {
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(deadline);
        try {
            return new Answered<>(ClientCalls.blockingUnaryCall(channel, method, options, request));
        } catch (StatusRuntimeException failure) {
            Status status = failure.getStatus();
            Status.Code code = status.getCode();
            return new Failed<>(code, Objects.toString(status.getDescription(), code.name()));
        }
    }

    /// For tests: the response, or an [AssertionError] that names the failure.
    default T orFail() {
        return value().orElseThrow(() -> new AssertionError(this));
    }

    default Optional<T> value() {
        return this instanceof Answered<T>(T response) ? Optional.of(response) : Optional.empty();
    }

    default boolean isAnswered() {
        return this instanceof Answered;
    }

    default boolean failedWith(String text) {
        return this instanceof Failed<T>(_, String error) && error.contains(text);
    }

    default <U> CallOutcome<U> map(Function<T, U> conversion) {
        return switch (this) {
            case Answered<T>(T response) -> new Answered<>(conversion.apply(response));
            case Failed<T>(var code, String error) -> new Failed<>(code, error);
        };
    }
}
