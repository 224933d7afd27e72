package io.leme.store.ratis.replication;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells a follower to fetch a snapshot when the log does not reach back to it, and learns how far
/// it has come. The follower fetches the snapshot by itself.
///
/// Threads: the appender's own.
record SnapshotNotifier(LogAppender appender, LongConsumer onLaterTerm) {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotNotifier.class);

    /// Waits for the follower's reply.
    ///
    /// @return whether the follower needs, or is fetching, a snapshot
    boolean notifyIfNeeded() throws InterruptedIOException {
        TermIndex firstInLog = appender.shouldNotifyToInstallSnapshot();
        if (firstInLog == null) {
            return false;
        }
        InstallSnapshotRequestProto request =
                appender.newInstallSnapshotNotificationRequest(firstInLog);
        try {
            replied(appender.getServerRpc().installSnapshot(request));
        } catch (InterruptedIOException stopped) {
            throw stopped;
        } catch (IOException unanswered) {
            LOG.debug(
                    "{} is asked again to fetch a snapshot: {}",
                    appender.getFollowerId(),
                    unanswered.toString());
        }
        return true;
    }

    private void replied(InstallSnapshotReplyProto reply) {
        FollowerInfo follower = appender.getFollower();
        follower.updateLastRpcResponseTime();
        switch (reply.getResult()) {
            case ALREADY_INSTALLED, SNAPSHOT_INSTALLED -> {
                follower.setSnapshotIndex(reply.getSnapshotIndex());
                follower.setAttemptedToInstallSnapshot();
                appender.getLeaderState().onFollowerCommitIndex(follower, reply.getSnapshotIndex());
            }
            case SUCCESS, SNAPSHOT_UNAVAILABLE -> follower.setAttemptedToInstallSnapshot();
            case NOT_LEADER -> onLaterTerm.accept(reply.getTerm());
            case IN_PROGRESS, CONF_MISMATCH, SNAPSHOT_EXPIRED, UNRECOGNIZED -> {}
        }
    }
}
