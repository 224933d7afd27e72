package io.leme.store.ratis.leadership;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/// Confirms that this member still leads, and returns the read index from before the confirmation
/// (the Raft thesis, section 6.4; etcd: ReadIndex). That is the commit index, or a later entry that
/// a follower may have committed by itself ([LeaderTerm#readIndex]).
///
/// One round is in flight and one gathers callers. A caller only joins a round that has not begun,
/// so that every reply that counts was requested after the call.
///
/// A round asks the followers first that made up the last quorum, which are as many as it needs.
/// The others are asked when these don't reply soon, and every [#ALL_ASKED], because they may have
/// become faster.
public final class LeadershipConfirmation {
    /// Time after which followers that have not replied are asked again.
    private static final Duration RETRY = Duration.ofMillis(5);

    /// How often, while there are rounds, all followers are asked.
    private static final Duration ALL_ASKED = Duration.ofMillis(100);

    private final Executor completions;
    private final ScheduledExecutorService timer;
    private final AtomicBoolean retrying = new AtomicBoolean();
    private volatile RaftServer.@Nullable Division division;
    private volatile @Nullable FollowerObserver observer;
    private volatile @Nullable ConfirmationRound inFlight;
    private @Nullable ConfirmationRound gathering;
    private volatile Set<RaftPeerId> lastQuorum = Set.of();
    private volatile long allAskedNanos;

    /// @param completions completes the callers of a round that has failed, because that may happen
    ///   under a lock
    public LeadershipConfirmation(Executor completions, ScheduledExecutorService timer) {
        this.completions = completions;
        this.timer = timer;
    }

    public void connect(RaftServer.Division ofThisMember, FollowerObserver withObserver) {
        observer = withObserver;
        division = ofThisMember;
    }

    /// The read index at a time after this call when this member led. Completes on the event loop
    /// that has read the last reply. Fails with [NotLeading].
    public CompletableFuture<Long> confirm() {
        RaftServer.Division known = division;
        if (known == null) {
            return CompletableFuture.failedFuture(new NotLeading("not started"));
        }
        OptionalLong immediate = confirmAsOnlyVoter();
        if (immediate.isPresent()) {
            return CompletableFuture.completedFuture(immediate.getAsLong());
        }
        ConfirmationRound begun = null;
        ConfirmationRound joined;
        synchronized (this) {
            if (inFlight == null) {
                begun = new ConfirmationRound();
                inFlight = begun;
                joined = begun;
            } else {
                if (gathering == null) {
                    gathering = new ConfirmationRound();
                }
                joined = gathering;
            }
        }
        if (begun != null) {
            begin(begun, known);
        }
        return joined.result();
    }

    /// The result of [#confirm], at once, if this member is the only voter and leads.
    public OptionalLong confirmAsOnlyVoter() {
        RaftServer.Division known = division;
        return known != null
                        && Quorum.isOnlyVoter(known.getRaftConf(), known.getId())
                        && isReadyLeader(known.getInfo())
                ? OptionalLong.of(known.getRaftLog().getLastCommittedIndex())
                : OptionalLong.empty();
    }

    /// The result of [#confirm], at once, if this member and the asking one are a quorum.
    ///
    /// The question proves the leadership. When the other member asked, it was in the term in which
    /// this member leads, so it had voted in no later one, and neither has this member now. So a
    /// leader of a later term had no quorum by then, and everything that was acknowledged before is
    /// within the read index here.
    ///
    /// @param asking the asking member
    /// @param inTerm the term in which it was when it asked
    public OptionalLong confirmFor(RaftPeerId asking, long inTerm) {
        RaftServer.Division known = division;
        LeaderTerm term = observer == null ? null : observer.lastTerm().orElse(null);
        if (known == null
                || term == null
                || term.number() != inTerm
                || !Quorum.reached(known.getRaftConf(), known.getId(), asking::equals)) {
            return OptionalLong.empty();
        }
        DivisionInfo info = known.getInfo();
        // The index is read last: before a leader is ready, its own may be behind.
        return isReadyLeader(info) && info.getCurrentTerm() == inTerm && !term.hasEnded()
                ? OptionalLong.of(term.readIndex(known.getRaftLog()))
                : OptionalLong.empty();
    }

    void replied(LeaderTerm term, LogAppender appender, long callId) {
        ConfirmationRound round = inFlight;
        RaftServer.Division known = division;
        if (round == null || known == null || !round.replied(term, appender, callId)) {
            return;
        }
        if (Quorum.reached(known.getRaftConf(), known.getId(), round::isConfirmedBy)) {
            lastQuorum = round.confirmedBy();
            finish(round, known, null);
        }
    }

    /// Fails the round in flight, because this member no longer leads.
    void fail() {
        ConfirmationRound round = inFlight;
        RaftServer.Division known = division;
        if (round != null && known != null) {
            finish(round, known, new NotLeading("leader changed"));
        }
    }

    /// Ratis loses a request for a heartbeat while it is making another one, and a follower of the
    /// last quorum may be gone. So as long as a round is in flight, the followers that it has asked
    /// are asked again every [#RETRY], and from the second time on all that have not replied.
    private void retryLater() {
        if (retrying.compareAndSet(false, true)) {
            try {
                var _ = timer.schedule(this::retry, RETRY.toMillis(), TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                // Closing: the round fails when the leadership ends.
                retrying.set(false);
            }
        }
    }

    private void retry() {
        retrying.set(false);
        ConfirmationRound round = inFlight;
        LeaderTerm term = round == null ? null : round.term();
        if (round == null || term == null || term.hasEnded()) {
            return;
        }
        round.askAgain(term);
        retryLater();
    }

    private void begin(ConfirmationRound round, RaftServer.Division known) {
        DivisionInfo info = known.getInfo();
        FollowerObserver seen = observer;
        LeaderTerm term = seen == null ? null : seen.lastTerm().orElse(null);
        if (seen == null
                || term == null
                || term.hasEnded()
                || term.number() != info.getCurrentTerm()
                || !isReadyLeader(info)) {
            finish(round, known, new NotLeading("not leader"));
            return;
        }
        long now = seen.ticker().nanos();
        boolean askAll = lastQuorum.isEmpty() || now - allAskedNanos >= ALL_ASKED.toNanos();
        if (askAll) {
            allAskedNanos = now;
        }
        round.begin(term, term.readIndex(known.getRaftLog()), askAll ? Set.of() : lastQuorum);
        retryLater();
        // The term may have ended before its end could fail this round.
        if (term.hasEnded()) {
            finish(round, known, new NotLeading("leader changed"));
        }
    }

    private void finish(
            ConfirmationRound round, RaftServer.Division known, @Nullable NotLeading failure) {
        ConfirmationRound next;
        synchronized (this) {
            if (inFlight != round) {
                return;
            }
            next = gathering;
            inFlight = next;
            gathering = null;
        }
        if (next != null) {
            begin(next, known);
        }
        if (failure == null) {
            round.complete();
        } else {
            completions.execute(() -> round.result().completeExceptionally(failure));
        }
    }

    private static boolean isReadyLeader(DivisionInfo info) {
        return info.isLeader() && info.isLeaderReady();
    }

    /// This member doesn't lead, or not yet, or no longer.
    public static final class NotLeading extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public NotLeading(String why) {
            super(why, null, false, false);
        }
    }
}
