package io.leme.store.storage;

/// The storage engine or its files have failed. Unless they are a copy, the member stops.
public sealed class StorageException extends RuntimeException permits CorruptionException {
    private static final long serialVersionUID = 1L;

    public StorageException(String message) {
        super(message);
    }

    public StorageException(String message, Throwable cause) {
        super(message, cause);
    }
}
