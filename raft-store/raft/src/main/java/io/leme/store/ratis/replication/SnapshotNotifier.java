package io.leme.store.ratis.replication;

import io.leme.store.ratis.replication.ReplicationProgress.Remedy;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells a follower to fetch a snapshot when the log does not reach back to it, or as a [Remedy],
/// and learns how far it has come. The follower fetches the snapshot by itself.
///
/// Threads: the appender's own.
final class SnapshotNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotNotifier.class);

    private final LogAppender appender;
    private final ReplicationProgress progress;
    private final LongConsumer onLaterTerm;

    /// Stays the same during a [Remedy#COPY], so that an interrupted transfer can be resumed.
    private @Nullable TermIndex firstAfterCopy;

    SnapshotNotifier(LogAppender appender, ReplicationProgress progress, LongConsumer onLaterTerm) {
        this.appender = appender;
        this.progress = progress;
        this.onLaterTerm = onLaterTerm;
    }

    /// Waits for the follower's reply.
    ///
    /// @return whether the follower needs, or is fetching, a snapshot
    boolean notifyIfNeeded() throws InterruptedIOException {
        if (progress.remedy() != Remedy.COPY) {
            firstAfterCopy = null;
        } else if (firstAfterCopy == null) {
            firstAfterCopy = skipApplied();
        }
        TermIndex firstInLog = appender.shouldNotifyToInstallSnapshot();
        if (firstInLog == null) {
            return false;
        }
        if (firstAfterCopy != null && firstAfterCopy.getIndex() > firstInLog.getIndex()) {
            firstInLog = firstAfterCopy;
        }
        InstallSnapshotRequestProto request =
                appender.newInstallSnapshotNotificationRequest(firstInLog);
        if (!appender.isRunning()) {
            // The request has the present term, which may be that of the next leader.
            return false;
        }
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

    /// The entry with which the log is said to begin: the last applied one, or the next if the
    /// follower is stuck there. All before it are committed, as before the real beginning.
    private TermIndex skipApplied() {
        long applied = appender.getServer().getInfo().getLastAppliedIndex();
        long first = appender.getFollower().getNextIndex() < applied ? applied : applied + 1;
        return Objects.requireNonNullElse(
                appender.getRaftLog().getTermIndex(first),
                TermIndex.valueOf(appender.getServer().getInfo().getCurrentTerm(), first));
    }

    /// A reply names no term for the snapshot, which may come from a successor of this leader. So
    /// it matches this log only as far as that is committed. The next append compares the term of
    /// the rest.
    ///
    /// @return the last entry that is known to match
    static long record(long snapshotIndex, FollowerInfo follower, RaftLog log) {
        long matched = Math.min(snapshotIndex, log.getLastCommittedIndex());
        follower.setSnapshotIndex(matched);
        if (matched < snapshotIndex) {
            follower.setNextIndex(Math.min(snapshotIndex + 1, log.getNextIndex()));
        }
        return matched;
    }

    private void replied(InstallSnapshotReplyProto reply) {
        FollowerInfo follower = appender.getFollower();
        follower.updateLastRpcResponseTime();
        switch (reply.getResult()) {
            case ALREADY_INSTALLED, SNAPSHOT_INSTALLED -> {
                long matched = record(reply.getSnapshotIndex(), follower, appender.getRaftLog());
                follower.setAttemptedToInstallSnapshot();
                appender.getLeaderState().onFollowerCommitIndex(follower, matched);
                progress.remedied();
                // Counts until entries follow, because the same offer may come again and again.
                progress.failed("it takes no entries after " + reply.getSnapshotIndex());
            }
            case SUCCESS, SNAPSHOT_UNAVAILABLE -> follower.setAttemptedToInstallSnapshot();
            case NOT_LEADER -> onLaterTerm.accept(reply.getTerm());
            case IN_PROGRESS, CONF_MISMATCH, SNAPSHOT_EXPIRED, UNRECOGNIZED -> {}
        }
    }
}
