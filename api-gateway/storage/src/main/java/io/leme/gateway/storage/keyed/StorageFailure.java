package io.leme.gateway.storage.keyed;

import org.jspecify.annotations.Nullable;

/// An operation of a key space failed.
public final class StorageFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// The kinds of failures, by how a caller has to react.
    public enum Kind {
        /// Nothing was changed; a retry may succeed.
        UNAVAILABLE,
        /// The store has no memory for the request now; it had no effect.
        OVERLOADED,
        /// A write was sent, but its outcome is unknown.
        UNKNOWN_OUTCOME,
        /// The revision has been compacted.
        COMPACTED,
        /// The store has not reached the revision.
        FUTURE_REVISION,
        /// The value exceeds the size limit of the store.
        TOO_LARGE,
        /// A retry does not help.
        BROKEN
    }

    private final Kind kind;
    private final String text;

    /// @param text error message of the store
    public StorageFailure(Kind kind, String text) {
        this(kind, text, null);
    }

    public StorageFailure(Kind kind, String text, @Nullable Throwable cause) {
        super(text, cause, false, false);
        this.kind = kind;
        this.text = text;
    }

    public Kind kind() {
        return kind;
    }

    public String text() {
        return text;
    }
}
