package io.leme.store.ratis.leadership;

import io.leme.store.base.Ticker;
import io.leme.store.ratis.config.PeerIds;
import io.leme.store.ratis.peer.PeerChannels;
import io.leme.store.ratis.replication.InlineLogAppender;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.IdleLeaderCheck;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/// Sees every reply of every follower while this member leads, and passes on what follows from it:
///
/// - [LeadershipConfirmation] gets proofs that this member still leads,
/// - [QuorumWatchdog] learns from [LeaderTerm] when each follower last replied,
/// - followers get the commit index as soon as it moves, as in etcd; Ratis would wait for the next
///   heartbeat.
///
/// Called on Ratis' network threads, and under its server lock when a term begins: never blocks.
public final class FollowerObserver {
    private final InlineLogAppender.Pace pace;
    private final RaftClock clock;
    private final LeadershipConfirmation confirmation;
    private final RoundTrips roundTrips;
    private final PeerChannels channels;
    private volatile @Nullable LeaderTerm lastTerm;

    public FollowerObserver(
            InlineLogAppender.Pace pace,
            RaftClock clock,
            LeadershipConfirmation confirmation,
            RoundTrips roundTrips,
            PeerChannels channels) {
        this.channels = channels;
        this.roundTrips = roundTrips;
        this.pace = pace;
        this.clock = clock;
        this.confirmation = confirmation;
    }

    Ticker ticker() {
        return pace.ticker();
    }

    RoundTrips roundTrips() {
        return roundTrips;
    }

    long heartbeatMillis() {
        return pace.heartbeatMillis();
    }

    InlineLogAppender newAppender(
            RaftServer.Division division, LeaderState state, FollowerInfo follower) {
        long member = PeerIds.member(follower.getId());
        return new InlineLogAppender(
                division,
                state,
                follower,
                pace,
                (method, listener) -> channels.open(member, method, listener),
                channels.newNotifier(member));
    }

    /// The last term in which this member led and had followers; it may have ended.
    Optional<LeaderTerm> lastTerm() {
        return Optional.ofNullable(lastTerm);
    }

    /// The term in which this member leads, if it has followers.
    public Optional<LeaderTerm> currentTerm() {
        return lastTerm().filter(term -> !term.hasEnded());
    }

    /// The term of this leader state, of which Ratis makes one for each term.
    synchronized LeaderTerm termOf(RaftServer.Division division, LeaderState state) {
        LeaderTerm known = lastTerm;
        if (known != null && known.isOf(state)) {
            return known;
        }
        if (known != null) {
            known.end();
        }
        LeaderTerm begun = new LeaderTerm(state, division.getInfo().getCurrentTerm(), clock);
        lastTerm = begun;
        IdleLeaderCheck.disable(state);
        return begun;
    }

    /// Called when this member no longer leads.
    public void endTerm() {
        lastTerm().ifPresent(this::endTerm);
    }

    /// Called when this member no longer leads in `term`, or must not act as its leader any more.
    void endTerm(LeaderTerm term) {
        term.end();
        confirmation.fail();
    }

    void replied(LeaderTerm term, LogAppender appender, AppendEntriesReplyProto reply) {
        roundTrips.replied(appender.getFollowerId(), reply);
        // A follower that replies INCONSISTENCY also accepts this member as leader of the term.
        if (reply.getResult() == AppendResult.NOT_LEADER || term.hasEnded()) {
            return;
        }
        term.replied(appender.getFollowerId());
        confirmation.replied(term, appender, reply.getServerReply().getCallId());
        sendCommitIndex(appender);
    }

    /// Called when more of this member's log is on disk. Commits what a majority has.
    ///
    /// @return false when that is left to Ratis
    public boolean flushed(RaftServer.Division division) {
        if (!division.getInfo().isLeader()) {
            return false;
        }
        LeaderTerm term = lastTerm;
        boolean done =
                Quorum.isOnlyVoter(division.getRaftConf(), division.getId())
                        ? CommitRule.applyAsOnlyVoter(division)
                        : term != null && CommitRule.apply(division, term);
        if (term != null) {
            CommitRule.sendFlushNotices(division, term);
        }
        if (done) {
            sendCommitIndex();
        }
        return done;
    }

    /// Called when the commit index has moved, or a follower is waiting for it.
    public void sendCommitIndex() {
        LeaderTerm term = lastTerm;
        if (term == null || term.hasEnded()) {
            return;
        }
        for (LogAppender appender : term.appenders()) {
            sendCommitIndex(appender);
        }
    }

    private static void sendCommitIndex(LogAppender appender) {
        if (appender instanceof InlineLogAppender ours) {
            ours.sendCommitIndex();
        }
    }
}
