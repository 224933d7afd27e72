package io.leme.store.apply;

import io.leme.store.consensus.LogPosition;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.SplitBatch;
import java.util.Set;

/// Makes one member the only one in a state that is not open, and removes all others for good
/// (etcd: `--force-new-cluster`).
///
/// The change counts as an entry that no log has. So the old log ends before the state, and members
/// that are added later fetch the state first.
///
/// @param self the remaining member, which may have been a learner or removed
/// @param founders the state does not know those that have never started
/// @param revisions how they go on, except in a standby, whose revisions are those of its source
public record SoleMemberReset(MemberRecord self, Set<Long> founders, StateRestore revisions) {
    public SoleMemberReset {
        founders = Set.copyOf(founders);
    }

    /// Changes the state and makes it durable.
    ///
    /// @param entry above all entries of the old log
    /// @return the members afterwards
    public MemberRegistry run(Backend backend, LogPosition entry) {
        SplitBatch.rollBack(backend);
        Batch batch = backend.newBatch();
        var rows = new IndexedBatch(backend, batch);
        MemberTable.keepOnly(rows, self, founders);
        TimelineRow.clear(rows);
        StatePosition before = StatePosition.read(backend);
        StatePosition after =
                FollowRow.read(backend).state().isFollower()
                        ? before
                        : revisions.bump(before, rows);
        rows.seal();
        after.at(entry.index(), entry.term()).writeTo(batch);
        backend.write(batch);
        backend.flush();
        return MemberTable.read(backend);
    }
}
