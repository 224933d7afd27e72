package io.leme.store.consensus.ratis.patch;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LogPosition;
import io.leme.store.consensus.ratis.config.RatisSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.AppenderSteps;
import org.apache.ratis.server.impl.EntrySizeLimits;
import org.apache.ratis.server.impl.StickySignal;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.jspecify.annotations.Nullable;

/// Sends the log to one follower, on the thread that has something to send.
///
/// The appender of Ratis 3.3.0 has a thread for each follower, which is woken for every entry,
/// heartbeat and reply. Here the thread that has appended an entry or read a reply sends what
/// follows from it. The appender's own thread is left with the work that may block: it connects,
/// reads old entries, has a snapshot fetched, and sends heartbeats while there is nothing else.
///
/// One thread sends at a time. A thread that finds another one sending sets [#missed], and the
/// other one looks for more work.
///
/// Test: `LostConnectionsTest`.
public final class InlineLogAppender extends GrpcLogAppender {
    /// Entries that a follower may be behind and still be served by any thread: these are in
    /// memory.
    private static final long MAX_ENTRIES_BEHIND = 64;

    /// Messages that a thread other than the appender's own sends in one go.
    private static final int MAX_MESSAGES = 4;

    /// While a follower fetches a snapshot it is asked again after this time: every reply to the
    /// question wakes the thread that asks.
    private static final Duration SNAPSHOT_POLL = Duration.ofMillis(20);

    private final long heartbeatMillis;
    private final ReentrantLock sending = new ReentrantLock();
    private final StickySignal signal = new StickySignal("appender");
    private final AppenderSteps steps;
    private final CommitNotifier notices;
    private final LostLog lostLog;
    private final MessageFill fill;
    private final UninstalledSnapshot uninstalled = new UninstalledSnapshot();
    private volatile boolean missed;
    private volatile @Nullable Exception failure;

    /// @param notices tells the follower of commits
    public InlineLogAppender(
            RaftServer.Division division,
            LeaderState state,
            FollowerInfo follower,
            Ticker ticker,
            long heartbeatMillis,
            CommitNotifier notices,
            TimeoutExecutor timeouts) {
        super(division, state, follower);
        this.heartbeatMillis = heartbeatMillis;
        this.notices = notices;
        lostLog = new LostLog(ticker);
        fill = new MessageFill(ticker, Duration.ofMillis(heartbeatMillis));
        steps = new AppenderSteps(this, timeouts);
        EntrySizeLimits.install(this, RatisSettings.USUAL_ENTRY_BYTES);
    }

    /// Ratis sends heartbeats every half of an election timeout. etcd has an interval of its own
    /// for them, and so learns sooner of a lost quorum.
    @Override
    public long getHeartbeatWaitTimeMs() {
        if (fill.isFilling()) {
            return fill.heartbeatWaitMillis();
        }
        long wait = super.getHeartbeatWaitTimeMs();
        if (wait <= 0) {
            return wait;
        }
        long sinceReply = getFollower().getLastRpcResponseTime().elapsedTimeMs();
        long sinceHeartbeat = getFollower().getLastHeartbeatSendTime().elapsedTimeMs();
        return Math.min(
                wait, Math.max(heartbeatMillis - sinceReply, heartbeatMillis / 2 - sinceHeartbeat));
    }

    @Override
    public AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        if (heartbeat || getHeartbeatWaitTimeMs() <= 0) {
            return super.newAppendEntriesRequest(callId, true);
        }
        fill.begin();
        try {
            return super.newAppendEntriesRequest(callId, false);
        } finally {
            fill.end();
        }
    }

    @Override
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        return uninstalled.isLikely()
                || (!UnneededSnapshot.isLogEnough(getRaftLog(), getFollower())
                        && super.shouldInstallSnapshot(hasSnapshot));
    }

    /// Called when the follower refuses a message and names the entry that it wants.
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        uninstalled.refused(requestFirstIndex, replyNextIndex, getFollower().getNextIndex());
        boolean deniesLog = replyNextIndex <= getFollower().getMatchIndex();
        // Ratis starts no new appender for a member that has not joined yet.
        if (deniesLog && lostLog.denied() && isMember()) {
            lostLog.reset();
            // On another thread: this one is inside the appender that is to end.
            Thread.ofVirtual().start(() -> getLeaderState().restart(this));
        }
        return super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
    }

    /// Called when the follower has accepted a message.
    public void accepted() {
        lostLog.reset();
        uninstalled.accepted();
    }

    @Override
    public AwaitForSignal getEventAwaitForSignal() {
        return signal;
    }

    /// Entries are sent without a delay: [io.leme.store.consensus.ratis.append.EnvelopeBatcher] has
    /// already batched them.
    @Override
    protected TimeDuration getRemainingWaitTime() {
        return TimeDuration.ZERO;
    }

    /// The loop of the appender's own thread.
    @Override
    public void run() throws IOException {
        while (isRunning()) {
            boolean installing;
            sending.lock();
            try {
                missed = false;
                installing = sendOrInstall();
            } finally {
                sending.unlock();
            }
            getLeaderState().checkHealth(getFollower());
            if (installing) {
                LockSupport.parkNanos(SNAPSHOT_POLL.toNanos());
            }
            steps.await();
        }
        sending.lock();
        try {
            steps.complete();
        } finally {
            sending.unlock();
        }
    }

    /// @return whether the follower needs, or is fetching, a snapshot
    private boolean sendOrInstall() throws IOException {
        Exception elsewhere = failure;
        if (elsewhere != null) {
            throw new IOException("could not send", elsewhere);
        }
        boolean lacksCommit = getFollower().getCommitIndex() < getRaftLog().getLastCommittedIndex();
        if (!lacksCommit && !shouldSendAppendEntries()) {
            return false;
        }
        boolean installing = steps.installSnapshot();
        steps.append(installing || steps.isFull());
        return installing;
    }

    /// Called when there may be something to send, on any thread, also under Ratis' lock. Never
    /// waits.
    @Override
    public void notifyLogAppender() {
        if (!isRunning() || !shouldSendAppendEntries()) {
            return;
        }
        boolean done = true;
        missed = true;
        while (missed && !sending.isHeldByCurrentThread() && sending.tryLock()) {
            try {
                missed = false;
                done &= sendHere();
            } finally {
                sending.unlock();
            }
        }
        if (!done) {
            super.notifyLogAppender();
        }
    }

    /// @return false when there is something left that only the appender's own thread may do
    @SuppressWarnings("IllegalCatch") // passed to the appender's own thread, which ends by it
    private boolean sendHere() {
        try {
            for (int i = 0; shouldSendAppendEntries(); i++) {
                if (i == MAX_MESSAGES || !isRunning() || !isClose() || !steps.isReady()) {
                    return false;
                }
                boolean full = steps.isFull();
                if (full && getHeartbeatWaitTimeMs() > 0) {
                    // The next reply leads here again.
                    return true;
                }
                if (!steps.appendIfReady(full)) {
                    return false;
                }
            }
            return true;
        } catch (IOException | RuntimeException broken) {
            failure = broken;
            return false;
        }
    }

    private boolean isClose() {
        FollowerInfo follower = getFollower();
        long next = follower.getNextIndex();
        return !uninstalled.isLikely()
                && next > getRaftLog().getStartIndex()
                && getRaftLog().getNextIndex() - next <= MAX_ENTRIES_BEHIND
                && !getLeaderState().isFollowerBootstrapping(follower);
    }

    private boolean isMember() {
        return getServer()
                        .getRaftConf()
                        .getPeer(getFollowerId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
                != null;
    }

    /// Tells the follower which of its entries are committed, if it doesn't know yet. Entries that
    /// are about to leave carry the commit index themselves.
    public void sendCommitIndex() {
        FollowerInfo follower = getFollower();
        long committed = Math.min(follower.getMatchIndex(), getRaftLog().getLastCommittedIndex());
        if (committed <= follower.getCommitIndex() || hasAppendEntries()) {
            return;
        }
        TermIndex entry = getRaftLog().getTermIndex(committed);
        if (entry != null && notices.committed(new LogPosition(entry.getTerm(), committed))) {
            var _ = follower.updateCommitIndex(committed);
        } else if (follower.getNextIndex() == follower.getMatchIndex() + 1) {
            // Only when no entries are in flight: until their replies come a heartbeat carries no
            // commit index, and each reply would ask for another heartbeat without end. The last
            // reply leads here again.
            triggerHeartbeat();
        }
    }

    /// Tells the follower that it may commit up to this entry what it has on disk.
    public void sendFlushNotice(LogPosition flushed) {
        notices.flushed(flushed);
    }

    /// Called when the connections to the follower are replaced.
    public void reconnect() {
        notices.reconnect();
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        notices.close();
        return super.stopAsync();
    }
}
