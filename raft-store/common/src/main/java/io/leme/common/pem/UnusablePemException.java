package io.leme.common.pem;

import java.io.IOException;

/// A file has no usable certificate, key or revocation list. The message names the file.
public final class UnusablePemException extends IOException {
    private static final long serialVersionUID = 1L;

    public UnusablePemException(String message) {
        super(message);
    }

    public UnusablePemException(String message, Throwable cause) {
        super(message, cause);
    }
}
