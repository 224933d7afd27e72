package io.leme.store.archive.writer;

import io.leme.common.file.DurableFiles;
import io.leme.store.archive.format.Timeline;
import io.leme.store.consensus.CommittedEntry;
import io.leme.store.consensus.CommittedLog;
import io.leme.store.consensus.LogPosition;
import io.leme.store.storage.files.TarReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/// The member whose state and log are archived. Methods block.
public interface ArchiveSource {
    long clusterId();

    /// The term in which this member leads, if it does.
    OptionalLong leaderTerm();

    /// Whether a quorum confirms, after the call, that this member leads in `term`. It has then
    /// applied all that was committed before the call.
    boolean confirmLeadership(long term);

    long appliedIndex();

    /// Whether log entries carry their time, without which no moment could be found.
    boolean hasStamps();

    /// The timeline that the state names. A state that was restored, or forced to be a new cluster,
    /// names none. Neither does that of a standby from the entry on that discards its keys, even
    /// before [#appliedIndex] shows that entry.
    Optional<Timeline> timeline();

    /// False while a standby has no complete copy of its source, or a revision is to be bumped.
    default boolean isComplete() {
        return true;
    }

    /// Whether an entry asks a standby to discard its keys for a new snapshot.
    default boolean discardsKeys(CommittedEntry entry) {
        return false;
    }

    /// Makes the state of all members name `next`, if it still names `previous`.
    void beginTimeline(Optional<Timeline> previous, Timeline next) throws IOException;

    CommittedLog log();

    /// What the cluster's clock showed when an entry was proposed, if the entry tells.
    OptionalLong millisOf(CommittedEntry entry);

    /// Copies the present state, and verifies the copy. May be called by several threads.
    ///
    /// @throws IOException also if that state is not complete
    StateCopy copyState() throws IOException;

    /// Checks the files of a base against the checksums that the storage engine gave them.
    ///
    /// @throws io.leme.store.storage.CorruptionException when one is damaged
    void verifyFiles(TarReader base) throws IOException;

    /// @param stampMillis the time of its last entry
    /// @param directory has its files, until it is closed
    record StateCopy(LogPosition position, long revision, long stampMillis, Path directory)
            implements AutoCloseable {
        @Override
        public void close() {
            DurableFiles.deleteTree(directory);
        }
    }
}
