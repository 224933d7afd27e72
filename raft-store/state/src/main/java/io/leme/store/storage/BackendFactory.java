package io.leme.store.storage;

import java.nio.file.Path;

/// Opens the backend in a directory, and creates it if it does not exist.
@FunctionalInterface
public interface BackendFactory {
    Backend open(Path directory);

    /// A smaller state is verified when its member starts. A larger one would delay each start.
    default long verifiedAtStartBytes() {
        return 256 << 20;
    }

    /// Lets a state with a damaged block start, so that its other keys can be saved.
    default BackendFactory unverifiedAtStart() {
        return new BackendFactory() {
            @Override
            public Backend open(Path directory) {
                return BackendFactory.this.open(directory);
            }

            @Override
            public long verifiedAtStartBytes() {
                return 0;
            }
        };
    }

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
