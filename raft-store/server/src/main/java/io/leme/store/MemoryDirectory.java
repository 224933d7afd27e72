package io.leme.store;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The directory of a server whose data ends with it. It is in memory if the system has a file
/// system for that, and a temporary directory otherwise.
///
/// [#close] deletes it. A server that was killed leaves its directory behind, and the next call of
/// [#create] deletes that: each directory has a lock file, whose lock the operating system releases
/// when the process ends, however it ends.
public final class MemoryDirectory implements AutoCloseable {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    /// A server with little data needs a tenth of this. Containers often have 64 MB.
    private static final long MIN_FREE_BYTES = 256L << 20;

    private static final String PREFIX = "leme-in-memory-";
    private static final String LOCK = "in-memory.lock";
    private static final Logger LOG = LoggerFactory.getLogger(MemoryDirectory.class);

    private final Path path;
    private final FileChannel lock;

    private MemoryDirectory(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    /// Creates a directory, after deleting those of processes that were killed.
    public static MemoryDirectory create() throws IOException {
        return create(parent());
    }

    static MemoryDirectory create(Path parent) throws IOException {
        String prefix = PREFIX + ProcessHandle.current().pid() + "-";
        deleteAbandoned(parent, prefix);
        while (true) {
            Path path = Files.createTempDirectory(parent, prefix);
            Path file = path.resolve(LOCK);
            FileChannel channel =
                    FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            // Before it was locked, another server may have taken it for an abandoned one.
            if (channel.tryLock() != null && Files.exists(file)) {
                return new MemoryDirectory(path, channel);
            }
            channel.close();
        }
    }

    /// The directory for the data.
    public Path data() {
        return path.resolve("data");
    }

    @Override
    public void close() throws IOException {
        DurableFiles.deleteTree(path);
        lock.close();
    }

    private static Path parent() throws IOException {
        boolean fits =
                Files.isWritable(SHARED_MEMORY)
                        && Files.getFileStore(SHARED_MEMORY).getUsableSpace() >= MIN_FREE_BYTES;
        return fits ? SHARED_MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
    }

    /// @param own prefix of the directories of this process. They are left out, because closing a
    ///   file releases all locks that the process has on it.
    private static void deleteAbandoned(Path parent, String own) throws IOException {
        try (DirectoryStream<Path> found = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (Path path : found) {
                if (!String.valueOf(path.getFileName()).startsWith(own)) {
                    deleteIfAbandoned(path);
                }
            }
        }
    }

    private static void deleteIfAbandoned(Path path) {
        try (FileChannel channel = FileChannel.open(path.resolve(LOCK), StandardOpenOption.WRITE);
                FileLock free = channel.tryLock()) {
            if (free != null) {
                DurableFiles.deleteTree(path);
            }
        } catch (IOException | UncheckedIOException e) {
            // It belongs to another user, or was created or deleted at this moment.
            LOG.debug("{} is left as it is", path, e);
        }
    }
}
