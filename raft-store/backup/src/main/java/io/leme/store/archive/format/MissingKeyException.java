package io.leme.store.archive.format;

import java.io.IOException;

/// A piece was written with another key than those of its reader, or without one.
final class MissingKeyException extends IOException {
    private static final long serialVersionUID = 1L;

    MissingKeyException(String message) {
        super(message);
    }
}
