package io.leme.store.storage;

import java.nio.file.Path;

/// Opens the backend in a directory, and creates it if it does not exist.
@FunctionalInterface
public interface BackendFactory {
    Backend open(Path directory);
}
