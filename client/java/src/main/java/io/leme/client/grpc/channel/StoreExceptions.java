package io.leme.client.grpc.channel;

import io.grpc.Status;
import io.leme.client.error.ErrorCode;
import io.leme.client.error.ErrorFamily;
import io.leme.client.error.ErrorReason;
import io.leme.client.error.StoreException;
import java.nio.channels.ClosedChannelException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Converts failed gRPC calls to [StoreException]s.
public final class StoreExceptions {
    private static final String CLOSED = "closed by the caller";

    /// A text after which etcd's Go client sends a write again.
    private static final String TURNED_AWAY = "there is no connection available";

    /// Causes may form a cycle.
    private static final int MAX_CAUSES = 32;

    private StoreExceptions() {}

    /// Converts the status of a failed call.
    ///
    /// @param status any but OK
    /// @param sent whether the request may have reached the server
    /// @param endpoint named in the text if the text is not the server's
    public static StoreException of(
            Status status, CallKind kind, boolean sent, EndpointChannel endpoint) {
        Optional<Throwable> linkage =
                causes(status).filter(LinkageError.class::isInstance).findFirst();
        if (linkage.isPresent()) {
            return unlinked(linkage.get(), kind == CallKind.WRITE && sent);
        }
        String description = status.getDescription() == null ? "" : status.getDescription();
        ErrorReason reason = ErrorReason.ofText(description);
        ErrorCode code = reason == ErrorReason.OTHER ? code(status) : reason.code();
        ErrorFamily family = family(code, reason, description, kind, sent);
        String text =
                new ChannelFailure(description, causes(status).toList(), endpoint)
                        .sentence()
                        .orElseGet(() -> text(status, description, endpoint));
        return new StoreException(family, code, text, status.getCause());
    }

    /// Whether a sick member has refused a call without running it.
    public static boolean isTurnedAway(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE
                && TURNED_AWAY.equals(status.getDescription());
    }

    /// Converts the end of a stream, which is a failure even with the status OK.
    public static StoreException ofStreamEnd(Status status, EndpointChannel endpoint) {
        Status ended = Status.UNAVAILABLE.withDescription("the stream ended");
        return of(status.isOk() ? ended : status, CallKind.READ, true, endpoint);
    }

    private static Stream<Throwable> causes(Status status) {
        return Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES);
    }

    /// gRPC reports a linkage error as a broken connection, but it lasts as long as the JVM.
    private static StoreException unlinked(Throwable error, boolean mayBeApplied) {
        return new StoreException(
                mayBeApplied ? ErrorFamily.UNKNOWN_OUTCOME : ErrorFamily.BROKEN,
                ErrorCode.INTERNAL,
                "a library on the class path is missing or has an incompatible version: " + error,
                error);
    }

    public static StoreException closed() {
        return new StoreException(ErrorFamily.BROKEN, ErrorCode.CANCELLED, CLOSED);
    }

    public static boolean isClosed(StoreException failure) {
        return failure.family() == ErrorFamily.BROKEN && failure.text().equals(CLOSED);
    }

    /// The watcher needs revisions that the store has compacted.
    public static StoreException compacted() {
        return rejected(ErrorReason.COMPACTED);
    }

    /// The store lacks revisions that a watcher has received, as after a restore.
    public static StoreException wentBack() {
        return rejected(ErrorReason.FUTURE_REVISION);
    }

    public static StoreException leaseNotFound() {
        return rejected(ErrorReason.LEASE_NOT_FOUND);
    }

    private static StoreException rejected(ErrorReason reason) {
        return new StoreException(ErrorFamily.REJECTED, reason.code(), reason.text());
    }

    /// Whether a stream that failed like this would fail on every other member too.
    public static boolean isFinal(StoreException failure) {
        return (failure.family() == ErrorFamily.REJECTED && failure.reason() != ErrorReason.LEARNER)
                || failure.family() == ErrorFamily.BROKEN;
    }

    /// Converts the cancel reason of a watcher. etcd sends it as text only, which has the form of
    /// Go's gRPC errors and contains the status code.
    public static StoreException ofCancelReason(String cancelReason) {
        String descriptionPrefix = " desc = ";
        int at = cancelReason.indexOf(descriptionPrefix);
        String text =
                at < 0 ? cancelReason : cancelReason.substring(at + descriptionPrefix.length());
        ErrorReason reason = ErrorReason.ofText(text);
        ErrorCode code =
                reason == ErrorReason.OTHER ? ErrorCode.FAILED_PRECONDITION : reason.code();
        return new StoreException(ErrorFamily.REJECTED, code, text);
    }

    private static ErrorFamily family(
            ErrorCode code, ErrorReason reason, String text, CallKind kind, boolean sent) {
        boolean nothingHappened = kind == CallKind.READ || !sent;
        ErrorFamily ifLost = nothingHappened ? ErrorFamily.NOT_NOW : ErrorFamily.UNKNOWN_OUTCOME;
        return switch (code) {
            case INVALID_ARGUMENT,
                    NOT_FOUND,
                    ALREADY_EXISTS,
                    PERMISSION_DENIED,
                    FAILED_PRECONDITION,
                    OUT_OF_RANGE,
                    UNIMPLEMENTED,
                    UNAUTHENTICATED ->
                    ErrorFamily.REJECTED;
            case DATA_LOSS -> ErrorFamily.BROKEN;
            case RESOURCE_EXHAUSTED -> exhausted(reason, text, ifLost);
            case UNAVAILABLE -> unavailable(reason, ifLost);
            case CANCELLED, UNKNOWN, DEADLINE_EXCEEDED, ABORTED, INTERNAL -> ifLost;
        };
    }

    /// A store out of space may have applied the write all the same. A message above the size limit
    /// of either side was rejected before it was read.
    private static ErrorFamily exhausted(ErrorReason reason, String text, ErrorFamily ifLost) {
        // Leme also refuses leases, calls and connections in these words.
        if (reason == ErrorReason.TOO_MANY_REQUESTS || text.startsWith("etcdserver: too many ")) {
            return ErrorFamily.NOT_NOW;
        }
        boolean tooLarge =
                text.contains("message larger than max") || text.contains("exceeds maximum size");
        return tooLarge ? ErrorFamily.REJECTED : ifLost;
    }

    /// A store rejects requests for these two reasons before it proposes anything.
    private static ErrorFamily unavailable(ErrorReason reason, ErrorFamily ifLost) {
        boolean refused =
                reason == ErrorReason.NO_LEADER || reason == ErrorReason.UNHEALTHY_CLUSTER;
        return refused ? ErrorFamily.NOT_NOW : ifLost;
    }

    private static String text(Status status, String description, EndpointChannel endpoint) {
        Throwable cause = status.getCause();
        if (cause == null && !description.isEmpty()) {
            return description;
        }
        String observed =
                cause == null || cause.getMessage() == null
                        ? status.getCode().name()
                        : String.valueOf(cause.getMessage());
        // gRPC adds Netty's pipeline in a second line.
        String context = description.lines().findFirst().map(line -> line + ": ").orElse("");
        return endpoint + ": " + context + observed;
    }

    /// [ErrorCode] has the names of all of gRPC's codes except `OK`.
    static ErrorCode code(Status status) {
        // gRPC reports UNKNOWN for a call that it writes to a connection that has just closed.
        boolean closed =
                status.getCode() == Status.Code.UNKNOWN
                        && status.getCause() instanceof ClosedChannelException;
        return closed ? ErrorCode.UNAVAILABLE : ErrorCode.valueOf(status.getCode().name());
    }
}
