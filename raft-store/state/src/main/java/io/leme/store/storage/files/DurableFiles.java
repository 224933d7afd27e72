package io.leme.store.storage.files;

import io.leme.store.storage.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// File operations that are durable when they return.
public final class DurableFiles {
    private DurableFiles() {}

    /// Creates a directory and those above it. The entry of one that exists is synced too, because
    /// a process that was killed may have created it.
    public static void createDirectories(Path directory) {
        Path parent = directory.toAbsolutePath().getParent();
        if (parent != null && !Files.exists(parent)) {
            createDirectories(parent);
        }
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new StorageException("cannot create " + directory, e);
        }
        // The parent of a data directory may belong to another user, or be on a read-only file
        // system, which may refuse syncs. This process has created nothing there.
        if (parent != null && Files.isReadable(parent) && Files.isWritable(parent)) {
            sync(parent);
        }
    }

    /// Renames a file or directory within one file system.
    public static void move(Path from, Path to) {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new StorageException("cannot move %s to %s".formatted(from, to), e);
        }
        syncParents(from, to);
    }

    /// Replaces or creates a file atomically.
    public static void write(Path file, byte[] content) throws IOException {
        Path draft = Files.write(file.resolveSibling(file.getFileName() + ".new"), content);
        sync(draft);
        move(draft, file);
    }

    /// Synchronises `root` and everything below it to disk.
    public static void syncTree(Path root) {
        for (Path path : tree(root)) {
            sync(path);
        }
    }

    /// Deletes `root` and everything below it, if it exists.
    public static void deleteTree(Path root) {
        if (!Files.exists(root)) {
            return;
        }
        for (Path path : tree(root)) {
            try {
                Files.delete(path);
            } catch (IOException e) {
                throw new StorageException("cannot delete " + path, e);
            }
        }
    }

    /// `root` and everything below it, with the content of a directory before the directory.
    private static List<Path> tree(Path root) {
        try (Stream<Path> paths = Files.walk(root)) {
            return paths.sorted(Comparator.reverseOrder()).toList();
        } catch (IOException e) {
            throw new StorageException("cannot list " + root, e);
        }
    }

    private static void syncParents(Path from, Path to) {
        Path source = from.toAbsolutePath().getParent();
        Path target = to.toAbsolutePath().getParent();
        if (target != null) {
            sync(target);
        }
        if (source != null && !source.equals(target)) {
            sync(source);
        }
    }

    /// Synchronises a file or a directory, which all supported systems allow.
    public static void sync(Path path) {
        try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException e) {
            throw new StorageException("cannot synchronise " + path, e);
        }
    }
}
