package io.leme.store.archive.bucket;

import io.leme.common.file.DurableFiles;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// A bucket whose objects are the files below a folder, which several processes may share. Only
/// their owner can read them. An object is written under another name, synced and renamed.
public final class FolderBucket implements Bucket {
    private static final String DRAFTS = ".drafts";

    /// A draft that has not grown for so long was left by a process that was killed.
    private static final Duration ABANDONED_AFTER = Duration.ofHours(1);

    private static final int BUFFER_BYTES = 64 << 10;

    /// A large object is synced in steps. A single sync of gigabytes would hold up those of a Raft
    /// log on the same disk.
    private static final int SYNC_EVERY_BYTES = 8 << 20;

    private final Path root;

    /// @param root created with the first object
    public FolderBucket(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    @Override
    public void put(String name, Content content) throws IOException {
        Path file = file(name);
        Path drafts = root.resolve(DRAFTS);
        createFolder(drafts);
        Path draft = Files.createTempFile(drafts, "", "");
        try {
            deleteAbandoned(drafts, Files.getLastModifiedTime(draft).toMillis());
            try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                var target = new BufferedOutputStream(new SyncingOutput(channel), BUFFER_BYTES);
                content.writeTo(target);
                target.flush();
                channel.force(true);
            }
            createFolder(parent(file));
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.force(parent(file));
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    @Override
    public InputStream get(String name) throws IOException {
        return Files.newInputStream(file(name));
    }

    @Override
    public void list(String folder, String after, Visitor visitor) throws IOException {
        walk(folder, after, visitor);
    }

    private boolean walk(String folder, String after, Visitor visitor) throws IOException {
        for (String child : children(file(folder))) {
            String name = folder + child;
            // Decided by the name alone, so that what is skipped costs no system call.
            if ((name + "/").compareTo(after) <= 0 && !after.startsWith(name + "/")) {
                continue;
            }
            boolean goesOn =
                    Files.isDirectory(file(name))
                            ? walk(name + "/", after, visitor)
                            : name.compareTo(after) <= 0 || visitor.visit(name);
            if (!goesOn) {
                return false;
            }
        }
        return true;
    }

    @Override
    public List<String> folders() throws IOException {
        return children(root).stream()
                .filter(name -> !name.equals(DRAFTS) && Files.isDirectory(root.resolve(name)))
                .toList();
    }

    @Override
    public void delete(List<String> names) throws IOException {
        Set<Path> folders = new HashSet<>();
        for (String name : names) {
            Files.deleteIfExists(file(name));
            folders.add(parent(file(name)));
        }
        folders.remove(root);
        for (Path folder : folders) {
            if (children(folder).isEmpty()) {
                Files.deleteIfExists(folder);
            }
        }
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return root.toString();
    }

    private Path file(String name) {
        Path file = root.resolve(name).normalize();
        if (!file.startsWith(root)) {
            throw new IllegalArgumentException("not a name of an object: " + name);
        }
        return file;
    }

    private static List<String> children(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        }
    }

    /// @param nowMillis by the clock of the file system, which has also dated the drafts
    private static void deleteAbandoned(Path drafts, long nowMillis) throws IOException {
        long limit = nowMillis - ABANDONED_AFTER.toMillis();
        for (String name : children(drafts)) {
            // 0 for a draft that was renamed meanwhile.
            if (drafts.resolve(name).toFile().lastModified() < limit) {
                Files.deleteIfExists(drafts.resolve(name));
            }
        }
    }

    private static void createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            createFolder(parent(folder));
            Files.createDirectories(
                    folder,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rwx------")));
            DurableFiles.force(parent(folder));
        }
    }

    private static Path parent(Path file) {
        return Objects.requireNonNull(file.getParent());
    }

    private static final class SyncingOutput extends OutputStream {
        private final FileChannel channel;
        private long unsyncedBytes;

        SyncingOutput(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            ByteBuffer rest = ByteBuffer.wrap(bytes, offset, length);
            while (rest.hasRemaining()) {
                unsyncedBytes += channel.write(rest);
            }
            if (unsyncedBytes >= SYNC_EVERY_BYTES) {
                channel.force(false);
                unsyncedBytes = 0;
            }
        }
    }
}
