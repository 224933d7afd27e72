package io.leme.store.command;

import java.util.List;

/// A change of the state's metadata. Only members propose it, never a client.
public sealed interface MetaChange extends Command {
    /// Raises the format of the state. It has no effect if the cluster has a member that is not
    /// among `members`, because that one was added later and may not know the format.
    ///
    /// @param members the ids of the members that have agreed to the format
    record RaiseFormat(long format, List<Long> members) implements MetaChange {
        public RaiseFormat {
            members = List.copyOf(members);
        }
    }

    /// Gives the history that follows an id, so that the pieces of an archive can be told from
    /// those of a cluster that has branched off. It has no effect unless the timeline of the state
    /// is `previous`. Proposed only from format 3 on.
    ///
    /// @param previous 0 for a state without a timeline
    record BeginTimeline(long previous, long id) implements MetaChange {}

    /// Ends the effect of a clock that was ahead. After its entry, the state and all revisions with
    /// a later time have this one. It has no effect before format 4.
    record SetTimeBack(long millis) implements MetaChange {}
}
