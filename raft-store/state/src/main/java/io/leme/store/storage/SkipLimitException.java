package io.leme.store.storage;

/// A cursor of [Snapshot#withSkipLimit] has passed too many deleted rows in one move. It stands on
/// no row, and can go on with a seek.
public final class SkipLimitException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public SkipLimitException() {
        super("too many deleted rows", null, false, false);
    }
}
