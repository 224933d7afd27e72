package io.leme.bench.scale;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/// A call got no response, or an unexpected one.
final class CallFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String subject;

    /// @param subject the same for all failures of one sort, by which they are counted
    /// @param detail of this failure; may be empty
    CallFailure(String subject, String detail) {
        super(detail.isEmpty() ? subject : subject + ": " + detail, null, false, false);
        this.subject = subject;
    }

    /// The failure with which a future has ended.
    static CallFailure of(Throwable thrown) {
        Throwable cause = thrown;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof CallFailure known
                ? known
                : new CallFailure(
                        cause.getClass().getSimpleName(), String.valueOf(cause.getMessage()));
    }

    String subject() {
        return subject;
    }
}
