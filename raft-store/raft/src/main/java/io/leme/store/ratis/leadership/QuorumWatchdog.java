package io.leme.store.ratis.leadership;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Ends the leadership of a member that has lost its quorum.
///
/// A leader without replies from a quorum for an election timeout steps down (etcd: CheckQuorum),
/// or for two if it lacked processors ([LostQuorumDetector]). Ratis checks only when nothing else
/// happens, so a leader that is cut off would stay leader for as long as writes arrive. A new
/// leader has longer to hear its first quorum, because its connections are still being made, and a
/// leader whose voters have changed has twice the time, because a new voter may not have been asked
/// yet.
///
/// [#check] is called on every tick by one thread.
public final class QuorumWatchdog {
    private static final Logger LOG = LoggerFactory.getLogger(QuorumWatchdog.class);
    private static final Duration STEP_DOWN_TIMEOUT = Duration.ofSeconds(2);

    private final RaftServer.Division division;
    private final FollowerObserver observer;
    private final LostQuorumDetector quorum;
    private final RaftClock clock;
    private final ElectionTimeout timeout;
    private long excusedUntilNanos;
    private Set<RaftPeerId> voters = Set.of();
    private @Nullable LeaderTerm endedTerm;
    private long endedNanos;
    private long calls;

    public QuorumWatchdog(
            RaftServer.Division division,
            FollowerObserver observer,
            RaftClock clock,
            ElectionTimeout timeout) {
        this.division = division;
        this.observer = observer;
        this.quorum = new LostQuorumDetector(timeout);
        this.clock = clock;
        this.timeout = timeout;
        excusedUntilNanos = clock.nanos();
    }

    public void check() {
        long now = clock.nanos();
        RaftConfiguration configuration = division.getRaftConf();
        if (!Quorum.voters(configuration).equals(voters)) {
            voters = Quorum.voters(configuration);
            excusedUntilNanos = now + 2 * timeout.nanos();
        }
        LeaderTerm term = observer.lastTerm().orElse(null);
        if (term == null
                || !division.getInfo().isLeader()
                || term.number() != division.getInfo().getCurrentTerm()
                || now - excusedUntilNanos < 0
                || isConnecting(term, configuration)) {
            quorum.reset(clock.lostNanos());
            return;
        }
        long silence = term.quorumSilenceNanos(configuration, division.getId());
        switch (quorum.check(silence, clock.lostNanos())) {
            case LOST -> end(term, now, "no quorum answers");
            case ASK_AGAIN -> term.appenders().forEach(LogAppender::triggerHeartbeat);
            case HAS_QUORUM -> {}
        }
    }

    /// Steps down although a quorum answers. Called on the thread of [#check], which repeats the
    /// request if it fails, because a term that has ended counts no replies.
    void resign() {
        observer.currentTerm()
                .ifPresent(term -> end(term, clock.nanos(), "no successor takes over"));
    }

    /// Called on any thread.
    boolean sendsHeartbeats() {
        return division.getInfo().isLeader();
    }

    /// Stops sending to the followers, so that they elect another leader. Called on any thread, and
    /// takes no lock of Raft.
    void fallSilent() {
        LeaderTerm term = observer.lastTerm().orElse(null);
        if (term != null) {
            for (LogAppender appender : term.appenders()) {
                var _ = appender.stopAsync();
            }
            observer.endTerm(term);
        }
    }

    private boolean isConnecting(LeaderTerm term, RaftConfiguration configuration) {
        return term.ageNanos() < timeout.maxNanos()
                && !term.hasHeardQuorum(configuration, division.getId());
    }

    private void end(LeaderTerm term, long now, String why) {
        if (endedTerm == term && now - endedNanos < STEP_DOWN_TIMEOUT.toNanos()) {
            return;
        }
        if (endedTerm != term) {
            LOG.warn("{} in term {}: stepping down", why, term.number());
        }
        endedTerm = term;
        endedNanos = now;
        observer.endTerm(term);
        stepDown();
    }

    /// Sends a transfer request without a target, because Ratis steps down then.
    private void stepDown() {
        TransferLeadershipRequest toNobody =
                new TransferLeadershipRequest(
                        ClientId.randomId(),
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        ++calls,
                        null,
                        STEP_DOWN_TIMEOUT.toMillis());
        try {
            var _ = division.getRaftServer().transferLeadershipAsync(toNobody);
        } catch (IOException e) {
            LOG.warn("could not step down yet: {}", e.toString());
        }
    }

    /// Decides whether a leader has lost its quorum: none has replied for an election timeout.
    ///
    /// A leader that did not run for a part of that time doesn't take the silence for a proof,
    /// because the others may have lacked processors too. It asks again, and waits for another
    /// timeout.
    ///
    /// Called by one thread.
    static final class LostQuorumDetector {
        /// A tenth of the timeout is no longer than between two heartbeats.
        private static final int MIN_LOST_PARTS = 10;

        private final ElectionTimeout timeout;
        private long lastSilenceNanos;
        private long lostWhenHeardNanos;
        private long askedNanos;
        private boolean asked;

        enum Verdict {
            HAS_QUORUM,
            ASK_AGAIN,
            LOST
        }

        LostQuorumDetector(ElectionTimeout timeout) {
            this.timeout = timeout;
        }

        /// @param silenceNanos time since a quorum has replied
        /// @param lostNanos time, since the start, in which this process did not run
        Verdict check(long silenceNanos, long lostNanos) {
            if (silenceNanos < lastSilenceNanos) {
                timeout.silenceEnded(lastSilenceNanos);
                lostWhenHeardNanos = lostNanos;
                asked = false;
            }
            lastSilenceNanos = silenceNanos;
            if (silenceNanos <= timeout.nanos()
                    || (asked && silenceNanos - askedNanos <= timeout.nanos())) {
                return Verdict.HAS_QUORUM;
            }
            if (asked || lostNanos - lostWhenHeardNanos < timeout.nanos() / MIN_LOST_PARTS) {
                return Verdict.LOST;
            }
            asked = true;
            askedNanos = silenceNanos;
            return Verdict.ASK_AGAIN;
        }

        /// Called while this member doesn't lead, or has just begun to.
        void reset(long lostNanos) {
            lastSilenceNanos = 0;
            lostWhenHeardNanos = lostNanos;
            asked = false;
        }
    }
}
