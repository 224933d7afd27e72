package io.leme.store.storage;

/// The requested row may have to be read from disk, and the caller must not wait for that.
public final class NotInMemoryException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// Has no stack trace: it would cost more than the read, which is simply repeated on another
    /// thread.
    public NotInMemoryException() {
        super("not in memory", null, false, false);
    }
}
