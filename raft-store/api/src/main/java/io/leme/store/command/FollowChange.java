package io.leme.store.command;

import io.leme.store.base.Bytes;
import java.util.List;

/// A command of a cluster that follows another one, from format 5 on. Only members propose it. One
/// that does not fit the [FollowState] is refused with FOLLOW_CONFLICT.
public sealed interface FollowChange extends Command {
    /// Replaces the state, if it still equals `from`.
    record Transition(FollowState from, FollowState to) implements FollowChange {}

    /// Replaces the notes, if they still equal `from`. From format 6 on.
    record Note(SourceNotes from, SourceNotes to) implements FollowChange {}

    /// Data from the source. The session keeps a late command of a former leader, or of an earlier
    /// connection, from overwriting newer data.
    record Copy(long session, Content content) implements FollowChange {
        public boolean needsSpace() {
            return !(content instanceof Compaction || content instanceof Unstage);
        }
    }

    sealed interface Content {}

    /// The next rows of a snapshot, in the order of their revisions.
    record SnapshotRows(long compactRevision, List<KeyVersion> versions) implements Content {
        public SnapshotRows {
            versions = List.copyOf(versions);
        }
    }

    /// @param bumpRevision as in [FollowState.Source]
    record SnapshotEnd(long revision, long compactRevision, long bumpRevision) implements Content {}

    /// The next events. Refused with CORRUPT unless they continue the history.
    ///
    /// @param complete false for a part of one revision that more events follow
    record Events(List<KeyVersion> versions, boolean complete) implements Content {
        public Events {
            versions = List.copyOf(versions);
        }
    }

    /// @param ended are kept while they have keys, whose deletions are still to come
    record Leases(List<GrantLease> granted, List<Long> ended) implements Content {
        public Leases {
            granted = List.copyOf(granted);
            ended = List.copyOf(ended);
        }
    }

    /// All users and roles, in the encoding of the state.
    record Users(Bytes encoded) implements Content {}

    record Compaction(long revision) implements Content {}

    /// Stores a part of a snapshot beside the copy that it is to replace. From format 6 on.
    ///
    /// @param index counts the parts from 0
    record Stage(long index, Content part) implements Content {}

    /// Removes a staged part: imports the first during an import, and otherwise discards the last.
    record Unstage() implements Content {}
}
