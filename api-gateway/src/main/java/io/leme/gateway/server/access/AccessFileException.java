package io.leme.gateway.server.access;

import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// A file of authentication or authorization can't be used. The message is for the operator.
public final class AccessFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    AccessFileException(Path file, String problem) {
        super(file + ": " + problem);
    }

    AccessFileException(Path file, Exception cause) {
        super(
                file
                        + (cause instanceof NoSuchFileException
                                ? " does not exist"
                                : ": " + cause.getMessage()),
                cause);
    }
}
