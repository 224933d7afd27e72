package io.leme.bench.cluster;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Creates, measures and deletes the directory that contains the data of all servers of a run.
public final class DataDirectory {
    private DataDirectory() {}

    /// Creates an empty directory below `parent`, and `parent` if it does not exist.
    public static Path create(Path parent) throws IOException {
        Files.createDirectories(parent);
        return Files.createTempDirectory(parent, "leme-bench-");
    }

    /// The size of all files in the directory. Files that are deleted meanwhile may be counted.
    public static long bytes(Path directory) throws IOException {
        var files = new FileSizeSum();
        Files.walkFileTree(directory, files);
        return files.bytes;
    }

    private static final class FileSizeSum extends SimpleFileVisitor<Path> {
        private long bytes;

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            bytes += attributes.size();
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException deleted) {
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult postVisitDirectory(Path visited, @Nullable IOException deleted) {
            return FileVisitResult.CONTINUE;
        }
    }

    /// Deletes the directory with its content.
    public static void delete(Path directory) throws IOException {
        List<Path> all;
        try (Stream<Path> walk = Files.walk(directory)) {
            all = walk.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : all) {
            Files.deleteIfExists(path);
        }
    }
}
