package io.leme.gateway.audit.sink;

import io.leme.common.file.OwnerOnly;
import io.leme.common.process.LogBackups;
import io.leme.gateway.config.AuditSettings;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A log file that is renamed when it is full, as lumberjack does it for kube-apiserver. A device
/// or a pipe is only written.
///
/// It uses a stream, because an interrupt of one request would close a channel for all.
public final class RotatingFile implements LogOutput {
    private static final Logger LOG = LoggerFactory.getLogger(RotatingFile.class);
    private static final Set<PosixFilePermission> PRIVATE =
            PosixFilePermissions.fromString("rw-------");

    private final Path file;
    private final long maxBytes;
    private final LogBackups backups;
    private @Nullable OutputStream out;
    private long sizeBytes;

    private RotatingFile(Path file, AuditSettings.Rotation rotation, InstantSource clock) {
        this.file = file;
        this.maxBytes =
                rotation.maxBytes() > 0 && Files.isRegularFile(file)
                        ? rotation.maxBytes()
                        : Long.MAX_VALUE;
        this.backups =
                new LogBackups(
                        file,
                        rotation.maxBackups(),
                        rotation.maxAge(),
                        rotation.compress(),
                        clock.withZone(ZoneOffset.UTC));
    }

    /// Opens a file for appending. It and its new directories are their owner's alone.
    public static RotatingFile open(Path file, AuditSettings.Rotation rotation, InstantSource clock)
            throws IOException {
        create(file);
        var log =
                new RotatingFile(
                        Files.isRegularFile(file) ? file.toRealPath() : file, rotation, clock);
        log.out = log.reopen(0);
        if (log.maxBytes < Long.MAX_VALUE) {
            log.backups.cleanLater();
        }
        return log;
    }

    private static void create(Path file) throws IOException {
        if (Files.exists(file)) {
            OwnerOnly.restrict(file);
            return;
        }
        Files.createDirectories(
                Objects.requireNonNull(file.toAbsolutePath().getParent()),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PRIVATE));
    }

    /// Lines that exceed the limit by themselves get a file of their own. After a failure the file
    /// is opened again by the next write.
    @Override
    public void write(byte[] lines, int length) throws IOException {
        try {
            if (out == null || isFull(length)) {
                closeStream();
                out = reopen(length);
            }
            out.write(lines, 0, length);
            sizeBytes += length;
        } catch (IOException failure) {
            closeStream();
            throw failure;
        }
    }

    private boolean isFull(int moreBytes) {
        return sizeBytes > 0 && moreBytes > maxBytes - sizeBytes;
    }

    /// Measures the file again, because another program may have moved or emptied it.
    private OutputStream reopen(int moreBytes) throws IOException {
        create(file);
        sizeBytes = Files.isRegularFile(file) ? Files.size(file) : 0;
        if (sizeBytes > 0) {
            endLastLine();
        }
        if (isFull(moreBytes)) {
            rotate();
        }
        return new FileOutputStream(file.toFile(), true);
    }

    /// A full disk or a crash may have cut the last line, which must not spoil the next one. The
    /// file is opened only to read and to append, because it may have the attribute append-only.
    private void endLastLine() throws IOException {
        try (var content = new RandomAccessFile(file.toFile(), "r")) {
            content.seek(sizeBytes - 1);
            if (content.read() == '\n') {
                return;
            }
        }
        try (var end = new FileOutputStream(file.toFile(), true)) {
            end.write('\n');
            sizeBytes++;
        }
    }

    /// A file that can't be renamed, such as one that is mounted by itself, grows on.
    private void rotate() throws IOException {
        sizeBytes = 0;
        try {
            Files.move(file, backups.nextName());
        } catch (IOException e) {
            LOG.error("The audit log {} can't be rotated: {}", file, e.toString());
            return;
        }
        backups.cleanLater();
        create(file);
    }

    private void closeStream() throws IOException {
        OutputStream open = out;
        out = null;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public void close() throws IOException {
        try (backups) {
            closeStream();
        }
    }
}
