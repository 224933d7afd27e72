package io.leme.store.service.maintenance;

import io.leme.common.file.DurableFiles;
import io.leme.store.apply.FollowRow;
import io.leme.store.consensus.ReplicatedState;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.mvcc.ReadView;
import io.leme.store.mvcc.ReadViewSource;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.BackendFactory;
import io.leme.store.storage.CancellableReader;
import io.leme.store.storage.Reader;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.Table;
import io.leme.store.storage.files.TarWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Creates copies of the whole state for clients (etcd: `Snapshot` of the Maintenance service).
public final class SnapshotArchives {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotArchives.class);

    /// Each takes heap for sorting, and keeps memtables alive. Further ones wait.
    private static final int MAX_DATABASES = 2;

    private static final long TURN_CHECK_MILLIS = 200;

    private final ReplicatedState state;
    private final ReadViewSource views;
    private final BackendFactory backends;
    private final Function<Reader, Content> toDatabase;
    private final Path directory;
    private final AtomicLong made = new AtomicLong();
    private final Semaphore turns = new Semaphore(MAX_DATABASES, true);

    /// The forms of a copy.
    public enum Format {
        /// A bbolt database, which etcd can restore. Takes no disk space.
        ETCD_DATABASE,
        /// A tar archive of the state's files, which is faster to save and to restore. A database
        /// is sent instead if the disk has no room for it.
        ARCHIVE
    }

    /// Writes the bytes of a copy.
    @FunctionalInterface
    public interface Writer {
        void writeTo(OutputStream target) throws IOException;
    }

    /// The bytes of a copy.
    public record Content(long sizeBytes, Writer writer) {}

    /// The client that receives a copy.
    public interface Receiver {
        /// Called often while a copy is prepared.
        ///
        /// @throws java.io.UncheckedIOException when the client has disconnected
        void requireConnected();

        /// Sends the copy.
        ///
        /// @param whileWaiting to be called every second while the client does not read. It throws
        ///   when the state is being closed or replaced, which has to wait for this call to end.
        void receive(Content content, Runnable whileWaiting) throws IOException;
    }

    /// @param toDatabase converts rows to etcd's database
    /// @param directory on the file system of the state, and for this object alone: files of an
    ///   earlier run are deleted
    public SnapshotArchives(
            ReplicatedState state,
            ReadViewSource views,
            BackendFactory backends,
            Function<Reader, Content> toDatabase,
            Path directory) {
        this.state = state;
        this.views = views;
        this.backends = backends;
        this.toDatabase = toDatabase;
        this.directory = directory;
        DurableFiles.deleteTree(directory);
    }

    /// Passes a copy of the current state to `receiver`, and releases it afterwards. Blocks.
    public void send(Format format, Receiver receiver) throws IOException {
        switch (format) {
            case ETCD_DATABASE -> sendDatabase(receiver);
            case ARCHIVE -> sendArchive(receiver);
        }
    }

    private void sendDatabase(Receiver receiver) throws IOException {
        awaitTurn(receiver);
        try (ReadView view = views.open()) {
            if (!FollowRow.read(view.rows()).isComplete()) {
                throw new StoreErrorException(StoreError.FOLLOWER_INCOMPLETE);
            }
            Reader rows =
                    new CancellableReader(
                            view.rows(), new PeriodicPause(receiver::requireConnected));
            receiver.receive(toDatabase.apply(rows), () -> rows.get(Table.META, StatePosition.KEY));
        } finally {
            turns.release();
        }
    }

    private void awaitTurn(Receiver receiver) throws IOException {
        try {
            while (!turns.tryAcquire(TURN_CHECK_MILLIS, TimeUnit.MILLISECONDS)) {
                receiver.requireConnected();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while other snapshots were sent", interrupted);
        }
    }

    private void sendArchive(Receiver receiver) throws IOException {
        Path copy = directory.resolve("backup-" + made.incrementAndGet());
        try {
            if (checkpoint(copy)) {
                var tar = new TarWriter(copy);
                receiver.receive(new Content(tar.sizeBytes(), tar::writeTo), () -> {});
                return;
            }
        } finally {
            DurableFiles.deleteTree(copy);
        }
        sendDatabase(receiver);
    }

    /// Returns false if the files cannot be written, as on a full disk, or hold a part of a
    /// revision that a standby is copying. Views then still show the revision before.
    private boolean checkpoint(Path copy) {
        try {
            DurableFiles.createDirectories(directory);
            state.checkpoint(copy);
            try (Backend rows = backends.open(copy)) {
                return FollowRow.read(rows).isComplete();
            }
        } catch (StorageException | UncheckedIOException failure) {
            LOG.warn("sending a database instead of an archive: {}", failure.getMessage());
            return false;
        }
    }

    /// Pauses a long read every few rows: it checks whether the read is still wanted, and lets
    /// other virtual threads run, because they are not preempted. Called for each row, by one
    /// thread.
    static final class PeriodicPause implements Runnable {
        private static final int ROWS_BETWEEN_PAUSES = 256;

        private final Runnable check;
        private int sincePause;

        /// @param check throws to end the read
        PeriodicPause(Runnable check) {
            this.check = check;
        }

        // A virtual thread has no other way to give up its carrier without waiting.
        @SuppressWarnings("ThreadPriorityCheck")
        @Override
        public void run() {
            if (++sincePause == ROWS_BETWEEN_PAUSES) {
                sincePause = 0;
                check.run();
                Thread.yield();
            }
        }
    }
}
