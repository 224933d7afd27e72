package io.leme.common.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Atomic and synced file operations. Those that declare no [IOException] throw an
/// [UncheckedIOException] whose message names the operation and the file.
public final class DurableFiles {
    private DurableFiles() {}

    private interface FileOperation {
        void run() throws IOException;
    }

    /// Creates a directory and those above it. The entry of one that exists is synced too, because
    /// a process that was killed may have created it.
    public static void createDirectories(Path directory) {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && !Files.exists(parent)) {
            createDirectories(parent);
        }
        attempt("cannot create " + directory, () -> Files.createDirectories(directory));
        // The parent of a data directory may belong to another user, or be on a read-only file
        // system, which may refuse syncs. This process has created nothing there.
        if (parent != null && Files.isReadable(parent) && Files.isWritable(parent)) {
            sync(parent);
        }
    }

    /// Creates a directory for its owner only (mode 0700), if it does not exist. Syncs nothing.
    public static void createPrivate(Path folder) {
        try {
            Files.createDirectories(parent(folder));
            Files.createDirectory(folder, permissions("rwx------"));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder)) {
                throw new UncheckedIOException(folder + " is not a folder", e);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(folder + " can't be created", e);
        }
    }

    /// Renames a file or directory within one file system, and syncs both directories.
    public static void move(Path from, Path to) {
        attempt(
                "cannot move " + from + " to " + to,
                () -> Files.move(from, to, StandardCopyOption.ATOMIC_MOVE));
        Stream.of(parent(to), parent(from)).distinct().forEach(DurableFiles::sync);
    }

    /// Replaces or creates a file atomically. The change is durable when its directory is synced.
    public static void replace(Path file, byte[] content) throws IOException {
        // A stream, because an interrupt would close a channel.
        try (var out = new FileOutputStream(draft(file).toFile())) {
            out.write(content);
            out.getFD().sync();
        }
        Files.move(draft(file), file, StandardCopyOption.ATOMIC_MOVE);
    }

    /// As [#replace], and syncs the directory.
    public static void write(Path file, byte[] content) throws IOException {
        replace(file, content);
        force(parent(file));
    }

    /// As [#replace], for a file that only its owner can read (mode 0600) from the start.
    public static void writeSecret(Path file, byte[] content) {
        replaceWithMode(file, content, "rw-------");
    }

    public static void writeSecret(Path file, String content) {
        writeSecret(file, content.getBytes(UTF_8));
    }

    /// As [#replace], for a file that others may read (mode 0644).
    public static void writePublic(Path file, String content) {
        replaceWithMode(file, content.getBytes(UTF_8), "rw-r--r--");
    }

    private static void replaceWithMode(Path file, byte[] content, String mode) {
        attempt(
                file + " can't be written",
                () -> {
                    Files.deleteIfExists(draft(file));
                    Files.createFile(draft(file), permissions(mode));
                    replace(file, content);
                });
    }

    /// Syncs a file, or the entries of a directory, which all supported systems allow.
    public static void force(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }

    /// As [#force].
    public static void sync(Path path) {
        attempt("cannot synchronise " + path, () -> force(path));
    }

    /// Shortens a file, and syncs it.
    public static void truncate(Path file, long bytes) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(bytes);
            channel.force(true);
        }
    }

    /// Syncs `root` and everything below it.
    public static void syncTree(Path root) {
        attempt("cannot list " + root, () -> tree(root).forEach(DurableFiles::sync));
    }

    /// Deletes `root` and everything below it, if it exists. Fails if that can't be found out.
    public static void remove(Path root) throws IOException {
        List<Path> paths;
        try {
            paths = tree(root);
        } catch (NoSuchFileException _) {
            return;
        }
        for (Path path : paths) {
            Files.deleteIfExists(path);
        }
    }

    /// As [#remove], but skips a root that can't be reached, so that a clean-up does not hide the
    /// error that caused it.
    public static void deleteTree(Path root) {
        if (Files.exists(root)) {
            attempt("cannot delete " + root, () -> remove(root));
        }
    }

    /// `root` and everything below it, with the content of a directory before the directory.
    public static List<Path> tree(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.sorted(Comparator.reverseOrder()).toList();
        }
    }

    /// The entries of a directory, sorted by name.
    public static List<Path> children(Path directory) throws IOException {
        try (Stream<Path> paths = Files.list(directory)) {
            return paths.sorted().toList();
        }
    }

    private static Path draft(Path file) {
        return file.resolveSibling(file.getFileName() + ".tmp");
    }

    private static Path parent(Path path) {
        Path absolute = path.toAbsolutePath();
        return Objects.requireNonNullElse(absolute.getParent(), absolute);
    }

    private static FileAttribute<?> permissions(String mode) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    }

    private static void attempt(String failure, FileOperation operation) {
        try {
            operation.run();
        } catch (IOException e) {
            throw new UncheckedIOException(failure, e);
        }
    }
}
