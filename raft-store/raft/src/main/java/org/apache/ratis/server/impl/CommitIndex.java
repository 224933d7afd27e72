package org.apache.ratis.server.impl;

import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/// Moves the commit index of this member.
///
/// Ratis does so on a thread of its own, which is woken for every entry and every reply of a
/// follower, and on a follower when the leader's next heartbeat comes. Here the thread that learns
/// of the commit moves the index.
///
/// Test: `CommitNotifierTest`.
public final class CommitIndex {
    private CommitIndex() {}

    /// Commits all entries up to `index`, which a majority has on disk, on the leader of `term`.
    ///
    /// @return whether the commit index has moved
    public static boolean advance(RaftServer.Division division, long index, long term) {
        return ((RaftServerImpl) division).getState().updateCommitIndex(index, term, true);
    }

    /// Commits entry `index` of `term`, which is committed elsewhere, and all before it, if this
    /// member has that very entry: then it has the same entries before it too. A committed entry is
    /// never removed from a log.
    public static void advanceIfPresent(RaftServer.Division division, long index, long term) {
        RaftServerImpl server = (RaftServerImpl) division;
        TermIndex own = server.getRaftLog().getTermIndex(index);
        if (own != null && own.getTerm() == term) {
            var _ = server.getState().updateCommitIndex(index, term, false);
        }
    }
}
