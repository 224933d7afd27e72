package io.leme.store.storage;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/// What a faulty disk does to a file.
public enum FileDamage {
    FLIPPED,
    CUT,
    MISSING;

    /// Damages the largest file whose name contains `sort`, in its middle and in place.
    public void applyTo(Path directory, String sort) throws IOException {
        Path path = largest(directory, sort);
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            long middle = file.length() / 2;
            switch (this) {
                case FLIPPED -> {
                    file.seek(middle);
                    int before = file.read();
                    file.seek(middle);
                    file.write(before ^ 1);
                }
                case CUT -> file.setLength(middle);
                case MISSING -> Files.delete(path);
            }
        }
    }

    /// Of several with one size, the newest.
    public static Path largest(Path directory, String sort) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().contains(sort))
                    .max(
                            Comparator.comparingLong((Path file) -> file.toFile().length())
                                    .thenComparing(Comparator.naturalOrder()))
                    .orElseThrow();
        }
    }
}
