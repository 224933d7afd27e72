package io.leme.store.apply;

import io.leme.store.command.Fence;
import io.leme.store.command.SwitchAlarm;
import io.leme.store.lease.LeaseTable;
import io.leme.store.mvcc.revision.StatePosition;
import io.leme.store.mvcc.txn.LargeDeletion;
import io.leme.store.storage.Backend;
import io.leme.store.storage.Batch;
import io.leme.store.storage.IndexedBatch;
import io.leme.store.storage.SplitBatch;
import io.leme.store.storage.StorageException;
import io.leme.store.storage.Table;
import java.util.List;
import java.util.OptionalLong;

/// Turns a state from a snapshot or from another store into the initial state of a new cluster.
///
/// The state counts as entry 1, in term 1, of a log that begins after it. So a member that starts
/// with nothing does not find the first entries, and fetches the state first.
///
/// @param revisionBump added to the revision (etcd: `--bump-revision`), so that clients that saw
///   later revisions of the old cluster do not see the same revisions twice
/// @param markCompacted whether all older history is marked as compacted (etcd:
///   `--mark-compacted`), so that watchers of the old cluster notice
/// @param bumpsThroughLog whether the members bump and compact when they have started, so that they
///   agree on a revision that depends on the time ([BumpRow])
public record StateRestore(long revisionBump, boolean markCompacted, boolean bumpsThroughLog) {
    /// Keeps revisions and history, for a state that has lost nothing.
    public static final StateRestore DEFAULT = new StateRestore(0, false);

    static final long FIRST_INDEX = 1;

    /// Not 0, because Ratis does not count the vote of a member whose last entry has term 0.
    private static final long FIRST_TERM = 1;

    public StateRestore {
        if (revisionBump < 0) {
            throw new IllegalArgumentException("negative revision bump: " + revisionBump);
        }
    }

    public StateRestore(long revisionBump, boolean markCompacted) {
        this(revisionBump, markCompacted, false);
    }

    /// For a state that may lack revisions that clients have seen.
    ///
    /// @param bump the value of `--bump-revision`, if it is given
    public static StateRestore afterLoss(OptionalLong bump) {
        return new StateRestore(bump.orElse(0), bump.orElse(0) > 0, bump.isEmpty());
    }

    /// The client URLs of the members that [#run] removes.
    public static List<String> clientUrls(Backend backend) {
        return MemberTable.read(backend).members().stream()
                .flatMap(member -> member.clientUrls().stream())
                .toList();
    }

    /// Changes the state and makes it durable. Users, leases, keys and alarms are kept; members are
    /// removed, and so are a source and a fence.
    ///
    /// @throws StorageException if it is the incomplete copy of a standby
    public void run(Backend backend) {
        SplitBatch.rollBack(backend);
        if (!FollowRow.read(backend).isComplete()) {
            throw new StorageException("the state is a standby's incomplete copy of its source");
        }
        if (LargeDeletion.unfinished(backend).isPresent()) {
            throw new StorageException(
                    "the state is in the middle of a deletion: start its member");
        }
        StatePosition before = StatePosition.read(backend);
        Batch batch = backend.newBatch();
        var rows = new IndexedBatch(backend, batch);
        MemberTable.clear(rows);
        // A cluster has run on this state, and may have renewed the leases since their import.
        if (before.appliedIndex() > FIRST_INDEX) {
            new LeaseTable(rows).forgetImportedTimes();
        }
        TimelineRow.clear(rows);
        rows.delete(Table.META, FollowRow.KEY);
        SourceRow.clear(rows);
        AlarmTable.all(rows).stream()
                .filter(Fence::isFence)
                .forEach(fence -> AlarmTable.put(rows, new SwitchAlarm(fence, false)));
        StatePosition after = bump(before, rows);
        rows.seal();
        Ancestry.branch(backend, batch);
        after.at(FIRST_INDEX, FIRST_TERM).writeTo(batch);
        backend.write(batch);
        backend.flush();
    }

    /// Returns the position with the new revisions.
    StatePosition bump(StatePosition before, IndexedBatch rows) {
        long revision = Math.addExact(before.revision(), revisionBump);
        if (bumpsThroughLog) {
            BumpRow.write(rows, revision);
        } else {
            BumpRow.clear(rows);
        }
        return before.withRevisions(revision, markCompacted ? revision : before.compactRevision());
    }
}
