package org.apache.ratis.server.impl;

import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;

/// Ends the wait for a new learner that will not catch up, by taking it in as it is.
///
/// Ratis refuses all other changes and transfers while it brings a new member up to date
/// (*staging*), and waits a minute for one that has died. No quorum counts on a learner, so it can
/// catch up later.
///
/// Test: `LearnerJoinTest`.
public final class StalledStaging {
    /// Ratis begins the silence of a new member at one timeout.
    private static final long MAX_SILENT_TIMEOUTS = 2;

    private StalledStaging() {}

    /// Must not be called while a new voter is staged.
    public static void end(RaftServer.Division division, Predicate<RaftPeerId> unwanted) {
        RaftServerImpl server = (RaftServerImpl) division;
        LeaderStateImpl leader = server.getRole().getLeaderState().orElse(null);
        if (leader == null || !leader.inStagingState()) {
            return;
        }
        long maxSilenceMillis = MAX_SILENT_TIMEOUTS * server.getMaxTimeoutMs();
        synchronized (server) {
            for (LogAppender appender : leader.getLogAppenders().toList()) {
                var follower = (FollowerInfoImpl) appender.getFollower();
                boolean silent =
                        follower.getLastRpcResponseTime().elapsedTimeMs() > maxSilenceMillis;
                if (!follower.isCaughtUp() && (silent || unwanted.test(follower.getId()))) {
                    // Queues a check of the staging, which waits for the lock.
                    leader.onFollowerSuccessAppendEntries(follower);
                    follower.catchUp();
                }
            }
        }
    }
}
