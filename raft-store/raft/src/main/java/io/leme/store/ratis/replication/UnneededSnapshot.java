package io.leme.store.ratis.replication;

import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.raftlog.RaftLog;

/// Tells when a follower needs no snapshot although Ratis would have it fetch one.
///
/// Ratis offers a snapshot without end to a follower that already has it and wants the first entry
/// that is left in the leader's log, if the leader's own snapshot is at another position. That is
/// the rule here, where the live database is the snapshot.
///
/// Test: `CheckpointTest`.
final class UnneededSnapshot {
    private UnneededSnapshot() {}

    static boolean isLogEnough(RaftLog log, FollowerInfo follower) {
        long next = follower.getNextIndex();
        return next > 0 && next == follower.getSnapshotIndex() + 1 && next == log.getStartIndex();
    }
}
