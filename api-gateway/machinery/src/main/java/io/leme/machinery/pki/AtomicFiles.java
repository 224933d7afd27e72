package io.leme.machinery.pki;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Writes whole files atomically, with their final permissions from the start.
public final class AtomicFiles {
    private AtomicFiles() {}

    /// Creates a directory for its owner only (mode 0700), if it does not exist.
    public static void createFolder(Path folder) {
        try {
            Path parent = folder.toAbsolutePath().getParent();
            if (parent != null) {
                Files.createDirectories(parent);
            }
            Files.createDirectory(folder, permissions("rwx------"));
        } catch (FileAlreadyExistsException e) {
            if (!Files.isDirectory(folder)) {
                throw new UncheckedIOException(folder + " is not a folder", e);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(folder + " can't be created", e);
        }
    }

    /// Writes a file for its owner only (mode 0600): to a temporary file, which is synced and
    /// renamed.
    public static void writeSecret(Path file, String content) {
        writeSecret(file, content.getBytes(StandardCharsets.UTF_8));
    }

    public static void writeSecret(Path file, byte[] content) {
        write(file, content, "rw-------");
    }

    /// Writes a file that others may read (mode 0644), in the same way.
    public static void writePublic(Path file, String content) {
        write(file, content.getBytes(StandardCharsets.UTF_8), "rw-r--r--");
    }

    /// Makes the files that were written or deleted in a directory survive a power failure.
    public static void syncFolder(Path folder) {
        try (var channel = FileChannel.open(folder)) {
            channel.force(true);
        } catch (IOException e) {
            throw new UncheckedIOException(folder + " can't be written", e);
        }
    }

    private static void write(Path file, byte[] content, String mode) {
        Path temporary = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(temporary);
            var options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            try (var channel = FileChannel.open(temporary, options, permissions(mode))) {
                var bytes = ByteBuffer.wrap(content);
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(true);
            }
            Files.move(
                    temporary,
                    file,
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " can't be written", e);
        }
    }

    private static FileAttribute<Set<PosixFilePermission>> permissions(String mode) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    }
}
