package org.apache.ratis.server.impl;

import org.apache.ratis.server.raftlog.RaftLog;

/// Makes it safe for the only voter to give votes to two learners in one change.
///
/// A new leader of Ratis leaves a joint configuration even if it is not committed. The two are then
/// a quorum that shares no member with the old one. If the old voter has crashed before the change
/// was on its disk, it would lead beside them. So only the old voter stands during the change
/// ([ElectionTimer]), and nobody stands by a configuration that is not in its own log on disk, such
/// as one from the offer of a snapshot.
///
/// Tests: `ChangingVotersTest`, and the model `votes.pml`.
final class VoterPair {
    private static final int VOTERS_AFTERWARDS = 3;

    private VoterPair() {}

    /// Called under the server's lock.
    static boolean forbidsStanding(RaftServerImpl server) {
        RaftConfigurationImpl members = server.getRaftConf();
        RaftLog log = server.getRaftLog();
        long onDisk = Math.max(log.getFlushIndex(), log.getSnapshotIndex());
        return members.getCurrentPeers().size() == VOTERS_AFTERWARDS
                && members.getLogEntryIndex() > onDisk;
    }
}
