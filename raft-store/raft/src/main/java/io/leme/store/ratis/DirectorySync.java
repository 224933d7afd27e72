package io.leme.store.ratis;

import io.leme.common.file.DurableFiles;
import io.leme.store.ratis.config.RatisSettings;
import io.leme.store.ratis.log.AppliedMarker;
import io.leme.store.ratis.log.MetadataFile;
import io.leme.store.ratis.log.PurgedFiles;
import io.leme.store.ratis.log.TruncationMarker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.ratis.server.impl.MetadataListener;
import org.apache.ratis.server.raftlog.segmented.LogTasks;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.SynchronizedStorage;
import org.apache.ratis.util.UncheckedAutoCloseable;
import org.apache.ratis.util.function.CheckedRunnable;

/// Syncs the directory of the log after Ratis has created, renamed or deleted a file in it, and
/// before anything is answered that relies on the file. Ratis syncs the contents of files only, so
/// that a power cut can take a vote or a whole segment away. A failure stops the member.
///
/// Tests: `SyncOrderTest`, `VoteDurabilityTest`.
///
/// Threads: those on which Ratis changes the files.
final class DirectorySync implements LogTasks.Steps {
    private final Path root;
    private final Path segments;
    private final boolean fsync;
    private final TruncationMarker truncation;
    private final AppliedMarker marker;
    private final Supervisor supervisor;
    private final Runnable rolled;

    /// The first entry that each queued truncation removes. Bounded by the queue to the disk.
    private final Queue<Long> truncations = new ConcurrentLinkedQueue<>();

    /// @param rolled runs after a segment was created or closed, and must not block
    DirectorySync(
            RatisSettings settings, AppliedMarker marker, Supervisor supervisor, Runnable rolled) {
        this.rolled = rolled;
        this.marker = marker;
        this.root = settings.directory();
        this.segments = settings.segments();
        this.fsync = settings.fsync();
        this.truncation = new TruncationMarker(segments);
        this.supervisor = supervisor;
    }

    /// Called at each start, before the member answers anything. Ratis may just have created the
    /// directories, and a process that was killed may have left a rename that is not synced.
    void opened(RaftStorage storage) {
        run("opening the log", () -> MetadataListener.install(storage, this::saveVote));
        for (Path each = segments; each != null && each.startsWith(root); each = each.getParent()) {
            sync("opening the log", each);
        }
    }

    private void saveVote(RaftStorageMetadata vote) {
        run("saving the term and the vote", () -> MetadataFile.writeVote(segments, vote));
        sync("saving the term and the vote");
    }

    /// Called when Ratis has written a configuration to its file, which is all that is left of its
    /// entry after a purge. Ratis only logs a failure to write it.
    void configurationWritten(RaftStorage storage) {
        run("saving the members", ((SynchronizedStorage) storage)::requireSaved);
        sync("saving the members");
    }

    @Override
    public UncheckedAutoCloseable rolling() {
        return () -> {
            segmentsChanged();
            rolled.run();
        };
    }

    private void segmentsChanged() {
        sync("changing the segments of the log");
    }

    @Override
    public UncheckedAutoCloseable purging() {
        Runnable free = PurgedFiles.hold(segments);
        return () -> {
            try {
                segmentsChanged();
            } finally {
                free.run();
            }
        };
    }

    /// Called before the state takes over a checkpoint, which may be beyond the end of the log.
    void receivingCheckpoint() {
        marker.forgetSynced();
    }

    /// Called when the removal of the entries from `index` on is queued.
    void truncationQueued(long index) {
        truncations.add(index);
    }

    @Override
    public UncheckedAutoCloseable truncating() {
        supervisor.run("truncating the log", marker::forgetSynced);
        run("truncating the log", truncation::set);
        return () -> run("truncating the log", () -> truncation.clearAfter(truncations.remove()));
    }

    private void sync(String purpose) {
        sync(purpose, segments);
    }

    private void sync(String purpose, Path directory) {
        if (fsync) {
            run(purpose, () -> DurableFiles.force(directory));
        }
    }

    private void run(String purpose, CheckedRunnable<IOException> operation) {
        try {
            operation.run();
        } catch (IOException e) {
            // A member that closes interrupts its threads, which fails their file operations.
            if (!supervisor.isClosing()) {
                supervisor.fail(purpose, e);
            }
            throw new UncheckedIOException(e);
        }
    }
}
