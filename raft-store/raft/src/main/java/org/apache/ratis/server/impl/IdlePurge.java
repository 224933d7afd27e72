package org.apache.ratis.server.impl;

import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/// Lets a member purge its log without a new entry.
///
/// Ratis purges only after a snapshot, and takes no snapshot unless an entry was applied since the
/// previous snapshot. A member with a full disk refuses writes, so it would keep the entries that
/// it retains for other members just when it needs their space.
///
/// Test: `IdlePurgeTest`.
public final class IdlePurge {
    private static final long TIMEOUT_MILLIS = 10_000;

    private IdlePurge() {}

    /// Asks the apply thread to take a snapshot and purge the log. As in Ratis, does nothing unless
    /// the server is running and is not installing a snapshot. Returns at once.
    public static void request(RaftServer.Division division) {
        if (division.getInfo().getLifeCycleState() == LifeCycle.State.RUNNING
                && !InstallSnapshotIndex.isInstalling(division)) {
            SnapshotManagementRequest request =
                    SnapshotManagementRequest.newCreate(
                            ClientId.randomId(),
                            division.getId(),
                            division.getMemberId().getGroupId(),
                            1,
                            TIMEOUT_MILLIS);
            var server = (RaftServerImpl) division;
            var _ = server.getSnapshotRequestHandler().takingSnapshotAsync(request);
        }
    }
}
