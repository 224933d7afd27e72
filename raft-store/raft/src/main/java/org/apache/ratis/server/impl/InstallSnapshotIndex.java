package org.apache.ratis.server.impl;

import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;

/// Lets any leader complete the installation of a snapshot that another one has started.
///
/// Ratis remembers where the log of the leader begins that told this member to fetch a snapshot,
/// and fails when a leader whose log begins earlier asks about it. After a change of leaders the
/// member would hold the fetched snapshot, never install it, and take no entries.
///
/// Test: `CheckpointTest`.
public final class InstallSnapshotIndex {
    private InstallSnapshotIndex() {}

    /// Called while the snapshot is fetched: every leader's log begins at or after this index.
    public static void acceptAnyLeader(RaftServer.Division division) {
        index(division).set(RaftLog.LEAST_VALID_LOG_INDEX);
    }

    /// Called when the fetch has failed: Ratis resets only the index that it has set itself.
    ///
    /// @param firstInLog first entry of the log of the leader that asked for the installation
    public static void restore(RaftServer.Division division, long firstInLog) {
        index(division).set(firstInLog);
    }

    static boolean isInstalling(RaftServer.Division division) {
        return index(division).get() != RaftLog.INVALID_LOG_INDEX;
    }

    private static AtomicLong index(RaftServer.Division division) {
        Object installation = RatisInternals.SNAPSHOT_INSTALLATION.get(division);
        return (AtomicLong) RatisInternals.INSTALLING_INDEX.get(installation);
    }
}
