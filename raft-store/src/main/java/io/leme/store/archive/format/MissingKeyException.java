package io.leme.store.archive.format;

import java.io.IOException;

/// A piece is encrypted, and its reader has no key at all.
final class MissingKeyException extends IOException {
    private static final long serialVersionUID = 1L;

    MissingKeyException() {
        super("it is encrypted, and no key was given");
    }
}
