package io.leme.testbed.cluster;

import io.leme.common.file.DurableFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/// A temporary directory for the data of servers. Closing it deletes it.
public record DataDirectory(Path path) implements AutoCloseable {

    /// Creates an empty directory below `parent`, and `parent` if it does not exist.
    public static DataDirectory create(Path parent) throws IOException {
        Files.createDirectories(parent);
        return new DataDirectory(Files.createTempDirectory(parent, "leme-bench-").toAbsolutePath());
    }

    /// The size of all files in the directory. Files that are deleted meanwhile may be counted.
    public static long bytes(Path directory) {
        File[] entries = directory.toFile().listFiles();
        return entries == null
                ? directory.toFile().length()
                : Stream.of(entries).mapToLong(each -> bytes(each.toPath())).sum();
    }

    /// Copies a directory with its content.
    ///
    /// @param to must not exist
    public static void copy(Path from, Path to) throws IOException {
        for (Path path : DurableFiles.tree(from).reversed()) {
            Files.copy(path, to.resolve(from.relativize(path).toString()));
        }
    }

    /// Copies the files `*.log` to a directory, which it creates and returns.
    public Path copyLogsTo(Path kept) throws IOException {
        Files.createDirectories(kept);
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(path, "*.log")) {
            for (Path log : logs) {
                Files.copy(
                        log, kept.resolve(log.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        return kept;
    }

    @Override
    public void close() {
        DurableFiles.deleteTree(path);
    }
}
