package org.apache.ratis.server.impl;

import java.util.concurrent.TimeUnit;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;

/// Has a learner forget a leader that is silent for the longest election timeout.
///
/// A learner has no [ElectionTimer]. It would name a lost leader for ever, keep watches open that
/// require one, and never ask whether it was removed.
///
/// Test: `LearnerJoinTest`.
public final class LearnerTimeout {
    private final RaftServerImpl server;
    private volatile boolean heard;
    private long heardNanos;

    public LearnerTimeout(RaftServer.Division division) {
        server = (RaftServerImpl) division;
    }

    /// Called for each message of a leader.
    public void leaderHeard() {
        if (!heard) {
            heard = true;
        }
    }

    /// Called on every tick by one thread.
    public void check(long nowNanos) {
        if (heard || !followsWithoutTimer()) {
            heard = false;
            heardNanos = nowNanos;
        } else if (TimeUnit.NANOSECONDS.toMillis(nowNanos - heardNanos)
                > server.getMaxTimeoutMs()) {
            synchronized (server) {
                if (!heard) {
                    ElectionTimer.forgetLeader(server);
                }
            }
        }
    }

    /// A learner has the role of a listener only after its first restart.
    private boolean followsWithoutTimer() {
        DivisionInfo info = server.getInfo();
        return info.getLeaderId() != null
                && (info.isListener() || info.getLifeCycleState() == LifeCycle.State.STARTING);
    }
}
