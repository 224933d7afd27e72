package io.leme.store.ratis.replication;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.replication.ReplicationProgress.Remedy;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppenderBase;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.server.raftlog.segmented.EntryCache;
import org.apache.ratis.server.raftlog.segmented.LogEnd;
import org.apache.ratis.util.AwaitForSignal;
import org.jspecify.annotations.Nullable;

/// Sends the log to one follower, on the thread that has something to send.
///
/// The thread that has appended an entry or read a reply sends what follows from it. The appender's
/// own thread is left with the work that may block: it opens streams, goes back in the log, reads
/// old entries, has a snapshot fetched, and sends heartbeats while there is nothing else.
///
/// One thread sends at a time. A thread that finds another one sending sets [#missed], and the
/// other one looks for more work.
///
/// Tests: `LostConnectionsTest`, `CheckpointTest`, `ReplicationTest`, `ReturningMemberTest`.
public final class InlineLogAppender extends LogAppenderBase {
    /// Entries that a follower may be behind and still be served by any thread.
    private static final long MAX_ENTRIES_BEHIND = 64;

    /// Messages that a thread other than the appender's own sends in one go.
    private static final int MAX_MESSAGES = 4;

    /// While a follower fetches a snapshot it is asked again after this time.
    private static final Duration SNAPSHOT_POLL = Duration.ofMillis(20);

    private final Ticker ticker;
    private final long heartbeatMillis;
    private final UnaryOperator<Duration> idlePause;
    private final RaftLog log;
    private final FollowerLink link;
    private final CommitNotifier notices;
    private final ReplicationProgress progress;
    private final ReentrantLock sending = new ReentrantLock();
    private final StickySignal signal;
    private final AppendRequests requests = new AppendRequests(this);
    private final SnapshotNotifier snapshots;
    private final AppendBackoff backoff;
    private volatile @Nullable AppendStreams streams;
    private volatile boolean missed;
    private volatile @Nullable RuntimeException failure;

    /// @param notices tells the follower of commits
    public InlineLogAppender(
            RaftServer.Division division,
            LeaderState state,
            FollowerInfo follower,
            Pace pace,
            FollowerLink link,
            CommitNotifier notices) {
        super(division, state, follower);
        log = division.getRaftLog();
        this.ticker = pace.ticker();
        this.heartbeatMillis = pace.heartbeatMillis();
        this.idlePause = pace.idlePause();
        this.link = link;
        this.notices = notices;
        progress =
                new ReplicationProgress(
                        Long.toHexString(PeerIds.member(follower.getId())),
                        Duration.ofMillis(heartbeatMillis));
        snapshots = new SnapshotNotifier(this, progress, this::deposed);
        backoff = new AppendBackoff(division.properties().minRpcTimeoutMs() / 2);
        signal = new StickySignal("appender", ticker, UnaryOperator.identity());
    }

    /// The clock of an appender, and the interval of its heartbeats.
    ///
    /// @param idlePause replaces that interval while the member is idle
    public record Pace(Ticker ticker, long heartbeatMillis, UnaryOperator<Duration> idlePause) {}

    @Override
    public long getCallId() {
        return requests.nextCallId();
    }

    @Override
    public Comparator<Long> getCallIdComparator() {
        return Comparator.naturalOrder();
    }

    /// Ratis sends heartbeats every half of an election timeout. etcd has an interval of its own
    /// for them, and so learns sooner of a lost quorum.
    @Override
    public long getHeartbeatWaitTimeMs() {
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
    public boolean shouldInstallSnapshot(boolean hasSnapshot) {
        // While nothing is committed there is nothing to copy.
        return getRaftLog().getLastCommittedIndex() >= 0
                && (progress.remedy() != Remedy.NONE
                        || (!UnneededSnapshot.isLogEnough(getRaftLog(), getFollower())
                                && super.shouldInstallSnapshot(hasSnapshot)));
    }

    /// Ratis would allocate a lambda in each of the many calls for an entry.
    @Override
    public RaftLog getRaftLog() {
        return log;
    }

    @Override
    public boolean hasAppendEntries() {
        return getFollower().getNextIndex() < LogEnd.nextIndex(getRaftLog());
    }

    @Override
    public AwaitForSignal getEventAwaitForSignal() {
        return signal;
    }

    /// The loop of the appender's own thread.
    @Override
    public void run() throws IOException, InterruptedException {
        try {
            while (isRunning()) {
                Duration pause = withTurn();
                if (pause.isPositive()) {
                    Thread.sleep(pause);
                } else if (!missed) {
                    awaitWork();
                }
            }
        } finally {
            Optional.ofNullable(streams).ifPresent(AppendStreams::complete);
            notices.close();
        }
    }

    /// An idle member sends a heartbeat after each of its pauses. If it counted from the last
    /// reply, it would skip every second one when the reply has come late in the pause.
    private void awaitWork() throws InterruptedException {
        Duration usual = Duration.ofMillis(heartbeatMillis);
        Duration pause = idlePause.apply(usual);
        if (pause.equals(usual)) {
            var _ = signal.await(getHeartbeatWaitTimeMs(), TimeUnit.MILLISECONDS);
        } else if (!signal.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
            triggerHeartbeat();
        }
    }

    private Duration withTurn() throws IOException {
        sending.lock();
        try {
            missed = false;
            if (failure != null) {
                throw new IOException("could not send", failure);
            }
            return step();
        } finally {
            sending.unlock();
        }
    }

    /// @return the pause before the next step, which no signal ends
    private Duration step() throws IOException {
        AppendStreams open = streams;
        if (open == null) {
            open = new AppendStreams(link, ticker, this::replied, this::notifyLogAppender);
            streams = open;
            sendHeartbeat(open);
        }
        if (!open.isUsable() || open.isStalled()) {
            return abandon(open);
        }
        Optional<AppendStreams.Refusal> refusal = open.takeRefusal(getCallId());
        refusal.ifPresent(this::goBack);
        // Also after a refusal: a follower that fetches a snapshot refuses every heartbeat, and
        // reads cause one in each pause.
        boolean installing = isHeard(open) && snapshots.notifyIfNeeded();
        if (refusal.isPresent() && !installing) {
            progress.refused(refusal.get().wantedIndex());
            return progress.pause();
        }
        if (installing || getHeartbeatWaitTimeMs() <= 0) {
            sendHeartbeat(open);
        }
        if (installing) {
            return SNAPSHOT_POLL;
        }
        return maySendEntries(open) ? sendFromLog(open) : Duration.ZERO;
    }

    /// @return the pause before the next step
    private Duration sendFromLog(AppendStreams open) {
        String cause = "it is not in the log";
        try {
            if (sendEntries(open)) {
                missed = true;
                return Duration.ZERO;
            }
        } catch (RaftLogIOException unreadable) {
            cause = Objects.requireNonNullElse(unreadable.getCause(), unreadable).toString();
        }
        if (open.wasAnswered()) {
            progress.failed("cannot read entry " + getFollower().getNextIndex() + ": " + cause);
            return progress.pause();
        }
        return backoff.failed();
    }

    /// The entries in flight are sent again, because nothing else would bring their
    /// acknowledgement.
    ///
    /// @return the pause before the next step
    private Duration abandon(AppendStreams broken) {
        streams = null;
        broken.complete();
        FollowerInfo follower = getFollower();
        OptionalLong lost = broken.firstInFlight();
        lost.ifPresent(
                first -> follower.setNextIndex(Math.max(first, follower.getMatchIndex() + 1)));
        if (lost.isEmpty() || !broken.wasAnswered()) {
            return backoff.failed();
        }
        if (broken.isSlow()) {
            progress.timedOut();
        } else {
            progress.failed("sending entry " + lost.getAsLong() + " fails: " + broken.ending());
        }
        // Entries wait until the follower has answered a heartbeat on the new streams.
        var _ = backoff.failed();
        return progress.pause();
    }

    /// A follower that is busy with a snapshot asks for the entry after its own log, which may be
    /// longer than this one. Nothing would be sent to it from there.
    private void goBack(AppendStreams.Refusal refusal) {
        long next = getNextIndexForInconsistency(refusal.firstIndex(), refusal.wantedIndex());
        getFollower().setNextIndex(Math.min(next, getRaftLog().getNextIndex()));
    }

    /// Called when there may be something to do, on any thread, also under Ratis' lock. Never
    /// waits.
    @Override
    public void notifyLogAppender() {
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
            signal.signal();
        }
    }

    /// @return false when there is something left that only the appender's own thread may do
    private boolean sendHere() {
        AppendStreams open = streams;
        if (open == null || !open.isUsable() || open.hasRefusal() || !isRunning()) {
            return false;
        }
        try {
            if (getHeartbeatWaitTimeMs() <= 0) {
                sendHeartbeat(open);
            }
            for (int sent = 0; maySendEntries(open); sent++) {
                if (sent == MAX_MESSAGES || !isClose() || !sendEntries(open)) {
                    return false;
                }
            }
            return true;
        } catch (RaftLogIOException unreadable) {
            // The appender's own thread reads the entry again, and counts the failure.
            return false;
        } catch (RuntimeException broken) {
            failure = broken;
            return false;
        }
    }

    /// A follower that has failed gets nothing but heartbeats until it answers one.
    private boolean isHeard(AppendStreams open) {
        return !backoff.isFailing() || open.wasAnswered();
    }

    /// False also while the streams are full; the next reply makes the appender check again.
    private boolean maySendEntries(AppendStreams open) {
        return hasAppendEntries() && isHeard(open) && open.takesEntries();
    }

    private void sendHeartbeat(AppendStreams open) {
        resetHeartbeatTrigger();
        send(open, requests.heartbeat(open.firstInFlight().isEmpty()));
    }

    private boolean sendEntries(AppendStreams open) throws RaftLogIOException {
        Optional<AppendEntriesRequestProto> request = requests.entries();
        request.ifPresent(entries -> {
            getFollower().updateNextIndex(entries.getEntriesList().getLast().getIndex() + 1);
            send(open, entries);
        });
        return request.isPresent();
    }

    /// Checks the role last, because the log of a deposed leader may have been changed by the next
    /// one.
    private void send(AppendStreams open, AppendEntriesRequestProto request) {
        if (isRunning()) {
            open.send(request);
            getFollower().updateLastRpcSendTime(request.getEntriesCount() == 0);
        }
    }

    /// Handles a reply on the event loop. Refusals are left to the appender's own thread.
    private void replied(AppendEntriesReplyProto reply) {
        FollowerInfo follower = getFollower();
        follower.updateLastRpcResponseTime();
        if (reply.getResult() == AppendResult.SUCCESS) {
            accepted(follower, reply);
        } else if (reply.getResult() == AppendResult.NOT_LEADER) {
            deposed(reply.getTerm());
        }
        getLeaderState().onAppendEntriesReply(this, reply);
    }

    private void accepted(FollowerInfo follower, AppendEntriesReplyProto reply) {
        backoff.succeeded();
        if (!reply.getIsHearbeat() || reply.getFollowerCommit() >= getRaftLog().getFlushIndex()) {
            progress.advanced();
        }
        getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
        if (follower.updateMatchIndex(reply.getMatchIndex())) {
            follower.updateNextIndex(reply.getMatchIndex() + 1);
            getLeaderState().onFollowerSuccessAppendEntries(follower);
        }
    }

    /// Steps down on another thread, because that waits for Ratis' lock.
    private void deposed(long laterTerm) {
        Thread.ofVirtual().start(() -> onFollowerTerm(laterTerm));
    }

    private boolean isClose() {
        FollowerInfo follower = getFollower();
        long next = follower.getNextIndex();
        return progress.remedy() == Remedy.NONE
                && next > getRaftLog().getStartIndex()
                && LogEnd.nextIndex(getRaftLog()) - next <= MAX_ENTRIES_BEHIND
                && EntryCache.contains(getRaftLog(), next)
                && !getLeaderState().isFollowerBootstrapping(follower);
    }

    /// Tells the follower which of its entries are committed, unless it knows, or entries are about
    /// to be sent, which carry the commit index.
    public void sendCommitIndex() {
        FollowerInfo follower = getFollower();
        long committed = Math.min(follower.getMatchIndex(), getRaftLog().getLastCommittedIndex());
        if (committed <= follower.getCommitIndex()
                || notices.hasFlushed(committed)
                || hasAppendEntries()) {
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

    /// The pauses of an appender whose follower can't be reached. They stop growing at 500 ms or
    /// half an election timeout, so that a member that comes back hears from its leader in time.
    ///
    /// Threads: any.
    private static final class AppendBackoff {
        private static final int QUICK_ATTEMPTS = 10;
        private static final int FREQUENT_ATTEMPTS = 30;

        private final AtomicInteger failures = new AtomicInteger();
        private final long maxMillis;

        AppendBackoff(long maxMillis) {
            this.maxMillis = maxMillis;
        }

        /// @return the pause before the next attempt
        Duration failed() {
            int count = failures.updateAndGet(before -> Math.min(before, FREQUENT_ATTEMPTS) + 1);
            long millis = count <= QUICK_ATTEMPTS ? 1 : count <= FREQUENT_ATTEMPTS ? 100 : 500;
            return Duration.ofMillis(Math.min(millis, maxMillis));
        }

        void succeeded() {
            failures.set(0);
        }

        boolean isFailing() {
            return failures.get() > 0;
        }
    }
}
