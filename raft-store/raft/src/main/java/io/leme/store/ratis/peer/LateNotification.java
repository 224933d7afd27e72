package io.leme.store.ratis.peer;

import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/// Keeps a late notification of a snapshot from replacing a newer configuration.
///
/// Ratis puts the configuration of every notification in force and saves it, also if it has refused
/// the sender as a deposed leader.
///
/// Test: `ChangingVotersTest`.
final class LateNotification {
    private LateNotification() {}

    /// Called while no entries are appended.
    static InstallSnapshotRequestProto corrected(
            RaftServer.Division division, InstallSnapshotRequestProto request) {
        return request.getLeaderTerm() < division.getInfo().getCurrentTerm()
                        || isOvertaken(division, request)
                ? request.toBuilder().clearLastRaftConfigurationLogEntryProto().build()
                : request;
    }

    /// A later configuration that is neither committed nor the sender's may have to be replaced.
    private static boolean isOvertaken(
            RaftServer.Division division, InstallSnapshotRequestProto request) {
        long own = division.getRaftConf().getLogEntryIndex();
        if (own <= request.getLastRaftConfigurationLogEntryProto().getIndex()) {
            return false;
        }
        RaftLog log = division.getRaftLog();
        TermIndex entry = log.getTermIndex(own);
        return own <= log.getLastCommittedIndex()
                || (entry != null && entry.getTerm() == request.getLeaderTerm());
    }
}
