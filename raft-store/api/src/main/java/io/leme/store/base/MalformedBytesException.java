package io.leme.store.base;

/// A row or log entry cannot be decoded, because it is damaged or of another format.
public final class MalformedBytesException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MalformedBytesException(String what) {
        super(what);
    }

    public MalformedBytesException(String what, Throwable cause) {
        super(what, cause);
    }
}
