package io.leme.store.storage.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// A directory for the files of a fuzz target, which JUnit can't supply. It is deleted when the JVM
/// ends.
public final class ScratchDirectory {
    private final Path path;

    public ScratchDirectory() {
        try {
            path = Files.createTempDirectory("leme-fuzz");
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(path.toFile())));
    }

    /// Deletes what is in the directory, and returns it.
    public Path emptied() {
        Stream.of(path.toFile().listFiles()).forEach(ScratchDirectory::delete);
        return path;
    }

    private static void delete(java.io.File file) {
        if (file.isDirectory()) {
            Stream.of(file.listFiles()).forEach(ScratchDirectory::delete);
        }
        var _ = file.delete();
    }
}
