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

    /// Skips to `revision` and compacts there, if a restore or a forced start has left the state
    /// waiting for that. Each member may propose one, and only the first has an effect.
    record BumpRevision(long revision) implements MetaChange {
        /// More than a cluster writes on average. Revisions then stay below 2^53, where JSON's
        /// numbers end, until the year 4800.
        private static final long REVISIONS_PER_MILLI = 100;

        private static final long LEAST_BLIND_BUMP = 1_000_000_000;

        /// The revisions of about four months.
        private static final long BLIND_RANGE = 1L << 40;

        /// A bump beyond all revisions that any history can have reached since `revision`.
        ///
        /// No cluster overtakes the time of day, so that alone is the target: a constant bump would
        /// repeat itself at the next restore. A clock that is behind `revision` bounds nothing, but
        /// still tells two restores apart.
        public static BumpRevision beyond(long revision, long nowMillis) {
            long ofClock = nowMillis * REVISIONS_PER_MILLI;
            return new BumpRevision(
                    ofClock > revision + 1
                            ? ofClock
                            : revision + LEAST_BLIND_BUMP + Math.floorMod(ofClock, BLIND_RANGE));
        }
    }
}
