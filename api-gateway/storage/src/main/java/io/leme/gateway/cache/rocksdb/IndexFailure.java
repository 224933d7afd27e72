package io.leme.gateway.cache.rocksdb;

/// The database of the indexes has failed or was closed, and all indexes in it are lost.
public final class IndexFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    IndexFailure(String message) {
        super(message);
    }

    IndexFailure(Exception cause) {
        super(cause.getMessage(), cause);
    }
}
