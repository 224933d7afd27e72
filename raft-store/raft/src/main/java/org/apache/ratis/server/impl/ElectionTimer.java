package org.apache.ratis.server.impl;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionProperties;

/// The election timer of a follower: stands for election after one to one and a half election
/// timeouts of silence.
///
/// It waits much less when the leader's connection has ended, as it does when a process dies. The
/// followers then stand one after the other, so that they don't split the vote. A leader that lives
/// connects again in time, or keeps its place because the other members refuse the pre-vote.
///
/// The timer of Ratis is replaced, because it
///
/// - sleeps for a whole timeout, looks once, and sleeps again, so that it finds a lost leader after
///   up to three timeouts;
/// - counts time in which this process did not run, and the leader's messages waited unread. If it
///   wakes up late it only sleeps again, and where it always does, there is never an election;
/// - stands still for ever after entries that could not be appended: it counts the appends that
///   have begun, to not take a slow disk for a dead leader, and the failed ones are never done;
/// - runs for a learner too, which never stands for election. When the learner is promoted, Ratis
///   waits for the timer's end under a lock that the timer may be waiting for;
/// - has a member stand that is being removed, which ends it while its vote may still be needed;
/// - has a learner stand before its promotion is complete. As a leader it would count itself as a
///   follower too, which never acknowledges anything;
/// - begins anew with each pre-vote that it grants. A former leader that reaches only this member,
///   and asks again and again, keeps it from standing and from voting for anybody else.
///
/// Tests: `ElectionTimerTest`, `RacingAppendsTest`, `LearnerJoinTest`, `ChangingVotersTest`.
final class ElectionTimer extends FollowerState {
    /// A single member needs no votes of others and waits for no leader.
    private static final long ALONE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /// Part of the timeout after which the founders of a new cluster stand, because there is no
    /// leader yet that they might have missed. (etcd: `--initial-election-tick-advance`)
    private static final double FOUNDING = 0.25;

    /// Part of the timeout between the end of the leader's connection and the first candidate, and
    /// between one candidate and the next.
    private static final double DISCONNECTED = 0.15;

    private static final long CONNECTED = Long.MAX_VALUE;

    /// Time between two looks when the timer is due, but entries are being appended.
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    /// Election timeouts without a message after which appends count as failed.
    private static final int MAX_SILENT_TIMEOUTS = 3;

    private final RaftServerImpl server;
    private final LongSupplier clock;
    private final Runnable leaderHeard;
    private final BooleanSupplier mayStand;
    private final double part = ThreadLocalRandom.current().nextDouble();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile long heardNanos;
    private volatile boolean stopped;

    /// Whether a vote has restarted the timer since the last message of a leader.
    private volatile boolean restartedByVote;

    /// The timeout since the leader's connection has ended; [#CONNECTED] while it hasn't.
    private volatile long disconnectedTimeoutNanos = CONNECTED;

    /// @param reason why this member follows now, for the log
    /// @param clock nanoseconds; stands still while messages are not read
    /// @param leaderHeard runs for each message of the leader, before it is handled
    ElectionTimer(
            RaftServerImpl server,
            Object reason,
            LongSupplier clock,
            Runnable leaderHeard,
            BooleanSupplier mayStand) {
        super(server, reason);
        this.mayStand = mayStand;
        this.server = server;
        this.clock = clock;
        this.leaderHeard = leaderHeard;
        heardNanos = clock.getAsLong();
    }

    /// Called when a message of the leader has come or was handled, and after a vote or a pre-vote.
    /// Of several pre-votes in a row only the first gives its candidate time. A real vote always
    /// does, because Ratis starts a new timer for it.
    @Override
    void updateLastRpcTime(UpdateType type) {
        if (type == UpdateType.REQUEST_VOTE && restartedByVote) {
            return;
        }
        restartedByVote = type == UpdateType.REQUEST_VOTE;
        if (type == UpdateType.APPEND_START || type == UpdateType.INSTALL_SNAPSHOT_NOTIFICATION) {
            disconnectedTimeoutNanos = CONNECTED;
            leaderHeard.run();
        }
        heardNanos = clock.getAsLong();
        super.updateLastRpcTime(type);
    }

    /// @param configured the election timeout before it has grown: a reset is no sign of a busy
    ///   leader
    void leaderDisconnected(Duration configured) {
        RaftPeerId leader = server.getState().getLeaderId();
        long before =
                server.getRaftConf().getCurrentPeers().stream()
                        .map(RaftPeer::getId)
                        .filter(voter -> !voter.equals(leader))
                        .filter(voter -> voter.toString().compareTo(server.getId().toString()) < 0)
                        .count();
        disconnectedTimeoutNanos =
                silenceNanos() + (long) ((1 + before) * DISCONNECTED * configured.toNanos());
        LockSupport.unpark(this);
    }

    /// Whether this member refuses to vote for others, because it has a leader.
    @Override
    boolean isCurrentLeaderValid() {
        return disconnectedTimeoutNanos == CONNECTED
                && silenceNanos()
                        < server.properties().minRpcTimeout().toLong(TimeUnit.NANOSECONDS);
    }

    /// @return completes when the thread has ended
    @Override
    CompletableFuture<Void> stopRunning() {
        stopped = true;
        var _ = super.stopRunning();
        return ended;
    }

    @Override
    public void run() {
        try {
            boolean learns = server.getInfo().getCurrentRole() == RaftPeerRole.LISTENER;
            while (!learns && !stopped) {
                long left = timeoutNanos() - silenceNanos();
                if (left <= 0 && standForElection()) {
                    return;
                }
                LockSupport.parkNanos(this, Math.max(left, RETRY_NANOS));
            }
        } finally {
            ended.complete(null);
        }
    }

    /// @return false when this member may not stand now
    private boolean standForElection() {
        synchronized (server) {
            if (stopped
                    || !server.isRunning()
                    || !mayStand.getAsBoolean()
                    || silenceNanos() < timeoutNanos()
                    || isAppending()) {
                return false;
            }
            if (!server.getRaftConf().containsInBothConfs(server.getId())
                    || VoterPair.forbidsStanding(server)) {
                forgetLeader(server);
                return false;
            }
            LOG.info(
                    "{}: stands for election after {} ms",
                    this,
                    TimeUnit.NANOSECONDS.toMillis(silenceNanos()));
            server.getLeaderElectionMetrics().onLeaderElectionTimeout();
            server.changeToCandidate(false);
            return true;
        }
    }

    @SuppressWarnings("NullAway") // Ratis has no annotations
    static void forgetLeader(RaftServerImpl server) {
        server.getState().setLeader(null, "an election timeout");
    }

    /// Whether the leader's entries are being appended. Appends that have failed count for as long
    /// as others wait for the disk: as a leader, this member would count those as written.
    private boolean isAppending() {
        return getOutstandingOp() > 0
                && (silenceNanos() < MAX_SILENT_TIMEOUTS * timeoutNanos()
                        || LogWriteQueue.size(server.getRaftLog()) > 0);
    }

    private long silenceNanos() {
        return clock.getAsLong() - heardNanos;
    }

    /// The same part of the timeouts that are valid now, which may have changed since the last
    /// look.
    private long timeoutNanos() {
        RaftConfigurationImpl members = server.getRaftConf();
        if (members.isSingleton() && members.containsInConf(server.getId())) {
            return ALONE_NANOS;
        }
        DivisionProperties timeouts = server.properties();
        double millis =
                timeouts.minRpcTimeoutMs()
                        + part * (timeouts.maxRpcTimeoutMs() - timeouts.minRpcTimeoutMs());
        boolean founding = server.getState().getCurrentTerm() == 0;
        long usual = (long) (millis * (founding ? FOUNDING : 1) * TimeUnit.MILLISECONDS.toNanos(1));
        return Math.min(usual, disconnectedTimeoutNanos);
    }
}
