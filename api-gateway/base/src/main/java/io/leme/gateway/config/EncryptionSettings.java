package io.leme.gateway.config;

import java.nio.file.Path;
import java.util.Optional;

/// How objects are encrypted at rest.
///
/// @param file an EncryptionConfiguration; empty for no encryption
/// @param reloads whether a change of the file takes effect without a restart
/// @param generated whether Leme writes the file. Nothing is encrypted until it exists, and the
///   store refuses values under the keys that were retired from it.
public record EncryptionSettings(Optional<Path> file, boolean reloads, boolean generated) {
    public EncryptionSettings(Optional<Path> file, boolean reloads) {
        this(file, reloads, false);
    }

    public static EncryptionSettings generated(Path file) {
        return new EncryptionSettings(Optional.of(file), true, true);
    }
}
