package io.leme.store.error;

import java.util.Optional;
import java.util.concurrent.CompletionException;

/// Carries a [StoreError] to the caller. It has no stack trace, because it is a response and not a
/// fault of the program.
public final class StoreErrorException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final StoreError error;
    private final String facts;

    public StoreErrorException(StoreError error) {
        this(error, "");
    }

    /// @param facts follow the error's text in the message
    public StoreErrorException(StoreError error, String facts) {
        super(error.text() + facts, null, false, false);
        this.error = error;
        this.facts = facts;
    }

    public String facts() {
        return facts;
    }

    public static void throwIfPresent(Optional<StoreError> refusal) {
        if (refusal.isPresent()) {
            throw new StoreErrorException(refusal.get());
        }
    }

    /// Returns the exception that a future failed with, without the wrappers of its stages.
    public static Throwable causeOf(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    public StoreError error() {
        return error;
    }
}
