package io.leme.store.follow;

import io.leme.store.base.Bytes;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.revision.StoredVersion;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Decides whether a snapshot that is compacted past the last revision of the copy continues it. No
/// row may contradict the copy. Then it is enough that a put of that last revision is still there.
/// Otherwise the source's log has to be the one that the copy came from, no restore may have bumped
/// the revision, and half of the copy's keys have to live on.
///
/// A restored source that meets all of this can't be told from one whose clients have overwritten
/// or deleted all that the backup lacks. Used by one thread.
final class ContinuationProof {
    private final Function<Bytes, @Nullable StoredVersion> copy;
    private final long revision;
    private final long compactRevision;
    private boolean hasLastPut;
    private long survivors;

    /// @param copy the version of a key at `revision`
    /// @param compactRevision of the snapshot, which has one put of each key up to there
    ContinuationProof(
            Function<Bytes, @Nullable StoredVersion> copy, long revision, long compactRevision) {
        this.copy = copy;
        this.revision = revision;
        this.compactRevision = compactRevision;
    }

    /// @throws FollowException.Diverged for a row that can't follow from the copy
    void add(KeyVersion row) {
        VersionedKeyValue theirs = row.kv();
        if (row.deletion() || theirs.createRevision() > revision) {
            return;
        }
        StoredVersion ours = copy.apply(theirs.key());
        if (ours == null || !follows(ours, theirs)) {
            throw new FollowException.Diverged(
                    "revision %d of the source contradicts the copy".formatted(row.revision()));
        }
        hasLastPut |= row.revision() == revision;
        survivors += row.revision() <= compactRevision ? 1 : 0;
    }

    private boolean follows(StoredVersion ours, VersionedKeyValue theirs) {
        return theirs.modRevision() <= revision
                ? ours.toKeyValue(theirs.key()).equals(theirs)
                : ours.create() == theirs.createRevision() && ours.version() < theirs.version();
    }

    /// @param sameLog whether the source's Raft log is known not to have gone back
    /// @throws FollowException.Diverged unless the rows have shown enough
    void finish(long bumpRevision, boolean sameLog, long keysOfCopy) {
        if (!hasLastPut && !(sameLog && bumpRevision <= revision && 2 * survivors >= keysOfCopy)) {
            throw new FollowException.Diverged(
                    "the source has compacted past revision %d, and may have been wiped or restored"
                            .formatted(revision));
        }
    }
}
