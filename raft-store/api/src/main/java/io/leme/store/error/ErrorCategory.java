package io.leme.store.error;

/// Classes of errors by how a caller may react to them.
public enum ErrorCategory {
    /// The request itself is wrong: never retry it unchanged.
    BAD_REQUEST,
    /// Nothing was done: retry later or elsewhere.
    NOT_NOW,
    /// The request was proposed and its outcome is not known: it may or may not have been applied.
    UNKNOWN_OUTCOME,
    /// The member cannot be trusted to go on.
    BROKEN
}
