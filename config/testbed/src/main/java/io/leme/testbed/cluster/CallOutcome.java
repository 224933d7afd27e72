package io.leme.testbed.cluster;

import io.grpc.Status;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/// The outcome of a call.
public sealed interface CallOutcome<T> {
    record Answered<T>(T response) implements CallOutcome<T> {}

    /// @param error the server's text, or gRPC's
    record Failed<T>(String error) implements CallOutcome<T> {}

    static <T> CallOutcome<T> failure(Status status) {
        return new Failed<>(
                Objects.requireNonNullElse(status.getDescription(), status.getCode().name()));
    }

    default Optional<T> value() {
        return this instanceof Answered<T>(T response) ? Optional.of(response) : Optional.empty();
    }

    default boolean isAnswered() {
        return this instanceof Answered;
    }

    default boolean failedWith(String text) {
        return this instanceof Failed<T>(String error) && error.contains(text);
    }

    default <U> CallOutcome<U> map(Function<T, U> conversion) {
        return switch (this) {
            case Answered<T>(T response) -> new Answered<>(conversion.apply(response));
            case Failed<T>(String error) -> new Failed<>(error);
        };
    }
}
