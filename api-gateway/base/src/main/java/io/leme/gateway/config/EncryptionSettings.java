package io.leme.gateway.config;

import java.nio.file.Path;
import java.util.Optional;

/// How objects are encrypted at rest.
///
/// @param file an EncryptionConfiguration; empty for no encryption
/// @param reloads whether a change of the file takes effect without a restart
public record EncryptionSettings(Optional<Path> file, boolean reloads) {
    public static final EncryptionSettings NONE = new EncryptionSettings(Optional.empty(), false);
}
