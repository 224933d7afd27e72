package io.leme.store.follow;

import io.leme.store.base.Bytes;
import io.leme.store.base.KeyInterval;
import io.leme.store.command.KeyVersion;
import io.leme.store.command.VersionedKeyValue;
import io.leme.store.mvcc.range.KeyCursor;
import io.leme.store.mvcc.range.KeyReader;
import io.leme.store.mvcc.revision.StoredVersion;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Decides whether a snapshot that is compacted past the last revision of the copy continues it. No
/// row may contradict the copy. Then it is enough that a put of that last revision is still there.
/// Otherwise the source's log has to be the one that the copy came from, no restore may have bumped
/// the revision, and half of the copy's keys have to live on. So does its newest key without a
/// lease, because keys that a rollback has lost would look deleted.
///
/// A source that was rolled back and meets all of this has lost only leased keys, and changes to
/// keys that its clients have overwritten or deleted since. Used by one thread.
final class ContinuationProof {
    private final Function<Bytes, @Nullable StoredVersion> copy;
    private final long revision;
    private final long compactRevision;
    private boolean hasLastPut;
    private long survivors;
    private long newestSurvivor;

    /// @param newest the highest create revision of a key without a lease; 0 if there is none
    record Census(long keys, long newest) {
        static Census of(KeyReader copy, long revision) {
            long keys = 0;
            long newest = 0;
            try (KeyCursor all = copy.at(KeyInterval.EVERYTHING, revision)) {
                while (all.next()) {
                    StoredVersion version = all.version();
                    keys++;
                    newest = Math.max(newest, version.lease() == 0 ? version.create() : 0);
                }
            }
            return new Census(keys, newest);
        }
    }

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
        if (ours.lease() == 0) {
            newestSurvivor = Math.max(newestSurvivor, ours.create());
        }
    }

    private boolean follows(StoredVersion ours, VersionedKeyValue theirs) {
        return theirs.modRevision() <= revision
                ? ours.toKeyValue(theirs.key()).equals(theirs)
                : ours.create() == theirs.createRevision() && ours.version() < theirs.version();
    }

    /// @param sameLog whether the source's Raft log is known not to have gone back
    /// @throws FollowException.Diverged unless the rows have shown enough
    void finish(long bumpRevision, boolean sameLog, Census ofCopy) {
        boolean keysLiveOn = 2 * survivors >= ofCopy.keys && newestSurvivor == ofCopy.newest;
        if (!hasLastPut && !(sameLog && bumpRevision <= revision && keysLiveOn)) {
            throw new FollowException.Diverged(
                    "the source has compacted past revision %d, and may have been wiped or restored"
                            .formatted(revision));
        }
    }
}
