package io.leme.store.error;

import java.util.Arrays;

/// The status codes of gRPC with which the store ends the calls of clients and of other members.
public enum GrpcCode {
    OK(0),
    CANCELLED(1),
    UNKNOWN(2),
    INVALID_ARGUMENT(3),
    DEADLINE_EXCEEDED(4),
    NOT_FOUND(5),
    PERMISSION_DENIED(7),
    RESOURCE_EXHAUSTED(8),
    FAILED_PRECONDITION(9),
    OUT_OF_RANGE(11),
    UNIMPLEMENTED(12),
    INTERNAL(13),
    UNAVAILABLE(14),
    DATA_LOSS(15),
    UNAUTHENTICATED(16);

    private final int number;

    GrpcCode(int number) {
        this.number = number;
    }

    /// The number on the wire.
    public int number() {
        return number;
    }

    /// [#UNKNOWN] for any other number.
    public static GrpcCode of(int number) {
        return Arrays.stream(values())
                .filter(code -> code.number == number)
                .findAny()
                .orElse(UNKNOWN);
    }
}
