package io.leme.gateway.configfile;

import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// A configuration file can't be used. The message is for the operator.
public final class ConfigFileException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ConfigFileException(Path file, String problem) {
        super(file + ": " + problem);
    }

    public ConfigFileException(Path file, Exception cause) {
        super(
                file
                        + switch (cause) {
                            case NoSuchFileException _ -> " does not exist";
                            case AccessDeniedException _ -> " can't be read: permission denied";
                            default -> ": " + cause.getMessage();
                        },
                cause);
    }
}
