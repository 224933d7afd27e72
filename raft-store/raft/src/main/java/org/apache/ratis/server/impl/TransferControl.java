package org.apache.ratis.server.impl;

import java.util.function.Consumer;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.TransferLeadership.Result;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.apache.ratis.util.function.CheckedRunnable;

/// Ends leadership transfers of Ratis that have failed, and repeats their request to the successor.
///
/// A leader takes no entries during a transfer. Ratis handles the end of a transfer wrongly in two
/// cases:
///
/// - When the successor cannot be reached at once, the transfer fails and never ends: the leader
///   would refuse all entries for as long as it leads.
/// - The timeout of a successful transfer is not cancelled, and ends a later one. The leader would
///   take an entry that the next successor lacks, and the successor would lose the election.
///
/// Test: `MoveLeaderTest`.
public final class TransferControl {
    private TransferControl() {}

    /// Removes Ratis' timeouts, so that only [#end] ends a transfer that takes too long. Called
    /// once, before the server starts.
    public static void disableTimeouts(RaftServer.Division division) {
        RatisInternals.TRANSFER_TIMEOUTS.set(
                ((RaftServerImpl) division).getTransferLeadership(), new NoTimeouts());
    }

    /// Called when a transfer has failed, or takes too long. A later one that is running ends too,
    /// as in etcd, where the last request counts.
    public static void end(RaftServer.Division division) {
        TransferLeadership transfer = ((RaftServerImpl) division).getTransferLeadership();
        if (transfer.isSteppingDown()) {
            transfer.complete(new Result(Result.Type.TIMED_OUT, "it has failed before"));
        }
    }

    /// Tells the follower to start its election if it is the successor and has the whole log.
    /// Called when it has acknowledged entries, and to repeat the request.
    public static void requestElection(RaftServer.Division division, FollowerInfo follower) {
        TransferLeadership transfer = ((RaftServerImpl) division).getTransferLeadership();
        if (transfer.isSteppingDown()) {
            transfer.onFollowerAppendEntriesReply(follower);
        }
    }

    private static final class NoTimeouts implements TimeoutExecutor {
        @Override
        public int getTaskCount() {
            return 0;
        }

        @Override
        public <T extends Throwable> void onTimeout(
                TimeDuration timeout, CheckedRunnable<T> task, Consumer<T> failed) {
            // The task would end whichever transfer is running then.
        }
    }
}
