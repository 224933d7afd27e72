package io.leme.gateway.cache.rocksdb;

import io.leme.common.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Provides the database of a gateway's indexes, and a new one after a failure.
///
/// The database is opened when the first index needs it. After a second failure, or if the folder
/// can't be written, it is kept in native memory until the gateway ends. Gateways that share the
/// folder each lock a numbered folder of their own in it.
///
/// Threads: any.
public final class IndexFolder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IndexFolder.class);
    private static final int MAX_GATEWAYS = 16;
    private static final int MAX_FAILURES_ON_DISK = 2;

    private final Optional<Path> root;
    private @Nullable FileChannel lock;
    private Optional<Path> locked = Optional.empty();
    private @Nullable IndexDatabase database;
    private int failures;
    private boolean closed;

    /// @param root empty to keep the indexes in memory
    public IndexFolder(Optional<Path> root) {
        this.root = root;
    }

    /// Whether an earlier gateway may have left indexes.
    public boolean exists() {
        return root.filter(Files::isDirectory).isPresent();
    }

    /// A database that has not failed so far.
    ///
    /// @throws IndexFailure if none can be opened, not even in memory
    public synchronized IndexDatabase database() {
        if (closed) {
            throw new IndexFailure("the index is closed");
        }
        IndexDatabase open = database;
        if (open != null && open.failure().isPresent()) {
            IndexFailure why = open.failure().get();
            open.close();
            database = open = null;
            discard(why);
        }
        while (open == null) {
            Optional<Path> folder = failures < MAX_FAILURES_ON_DISK ? folder() : Optional.empty();
            try {
                database = open = new IndexDatabase(folder);
            } catch (IndexFailure failure) {
                if (folder.isEmpty()) {
                    throw failure;
                }
                discard(failure);
            }
        }
        return open;
    }

    private void discard(IndexFailure why) {
        failures++;
        LOG.warn(
                "The index has failed and is built again{}: {}",
                failures < MAX_FAILURES_ON_DISK ? "" : ", in memory",
                why.getMessage());
        try {
            locked.ifPresent(DurableFiles::deleteTree);
        } catch (UncheckedIOException stays) {
            failures = MAX_FAILURES_ON_DISK;
        }
    }

    /// Empty if there is none that can be written.
    private Optional<Path> folder() {
        try {
            for (int i = 0; root.isPresent() && locked.isEmpty() && i < MAX_GATEWAYS; i++) {
                DurableFiles.createPrivate(root.get());
                if (tryLock(root.get().resolve(i + ".lock"))) {
                    locked = Optional.of(root.get().resolve(Integer.toString(i)));
                }
            }
            locked.ifPresent(DurableFiles::createDirectories);
            return locked;
        } catch (IOException | UncheckedIOException failure) {
            failures = MAX_FAILURES_ON_DISK;
            LOG.warn(
                    "The index is kept in memory, and built at each start, because {} can't be"
                            + " written: {}",
                    root.orElseThrow(),
                    failure.toString());
            return Optional.empty();
        }
    }

    private boolean tryLock(Path file) throws IOException {
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            lock = channel.tryLock() == null ? null : channel;
        } catch (OverlappingFileLockException ofThisProcess) {
            lock = null;
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
        return lock != null;
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (database != null) {
            database.close();
        }
        try {
            if (lock != null) {
                lock.close();
            }
        } catch (IOException failure) {
            LOG.debug("Can't release the lock of the index", failure);
        }
    }
}
