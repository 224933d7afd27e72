package org.apache.ratis.server.impl;

import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/// Lets a member purge its log without a new entry.
///
/// Ratis purges only after a snapshot, and ignores a request for one unless an entry was applied
/// since the last. A member with a full disk refuses writes, so it would keep the entries that it
/// retains for other members just when it needs their space.
///
/// Test: `IdlePurgeTest`.
public final class IdlePurge {
    private IdlePurge() {}

    /// Has the apply thread take a snapshot and purge the log. As in Ratis, does nothing unless the
    /// server is running and is not installing a snapshot. Returns at once.
    public static void request(RaftServer.Division division, SnapshotManagementRequest request) {
        if (division.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING
                && !InstallSnapshotIndex.isInstalling(division)) {
            var server = (RaftServerImpl) division;
            var _ = server.getSnapshotRequestHandler().takingSnapshotAsync(request);
        }
    }
}
