package io.leme.store.storage;

import java.nio.file.Path;

/// Opens the backend in a directory, and creates it if it does not exist.
@FunctionalInterface
public interface BackendFactory {
    Backend open(Path directory);

    /// Opens a copy of a state, and verifies all of its files.
    ///
    /// @throws CorruptionException when it is damaged
    default Backend openVerified(Path directory) {
        Backend copy = open(directory);
        try {
            copy.verifyCopy(VerificationProgress.NONE);
            return copy;
        } catch (RuntimeException failure) {
            try (copy) {
                throw failure;
            }
        }
    }
}
