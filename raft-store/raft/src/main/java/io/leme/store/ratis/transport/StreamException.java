package io.leme.store.ratis.transport;

import io.leme.store.error.GrpcCode;
import io.leme.store.error.StoreErrorException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The reason why a stream has failed. A listener throws it to end its stream with that status.
public final class StreamException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final GrpcCode status;
    private final String description;

    public StreamException(GrpcCode status, String description) {
        this(status, description, null);
    }

    public StreamException(GrpcCode status, Throwable cause) {
        this(status, Objects.requireNonNullElse(cause.getMessage(), cause.toString()), cause);
    }

    private StreamException(GrpcCode status, String description, @Nullable Throwable cause) {
        super(status + ": " + description, cause, false, false);
        this.status = status;
        this.description = description;
    }

    /// The failure itself if it has a status, and otherwise one with [GrpcCode#INTERNAL].
    public static StreamException of(Throwable failure) {
        Throwable cause = StoreErrorException.causeOf(failure);
        return cause instanceof StreamException known
                ? known
                : new StreamException(GrpcCode.INTERNAL, cause);
    }

    public GrpcCode status() {
        return status;
    }

    public String description() {
        return description;
    }
}
