package io.leme.store.ratis.leadership;

import io.leme.store.ratis.config.PeerIds;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the member that should lead next, and transfers the leadership to it before this member
/// stops, as etcd does: the others need not wait for an election timeout then.
public final class LeadershipHandover {
    private static final Logger LOG = LoggerFactory.getLogger(LeadershipHandover.class);

    /// Heartbeats without a reply after which a member no longer counts as alive.
    private static final int MAX_MISSED_HEARTBEATS = 5;

    private final RaftServer.Division division;
    private final FollowerObserver observer;
    private final Duration electionTimeout;
    private final LongPredicate healthy;

    public LeadershipHandover(
            RaftServer.Division division,
            FollowerObserver observer,
            Duration electionTimeout,
            LongPredicate healthy) {
        this.division = division;
        this.observer = observer;
        this.electionTimeout = electionTimeout;
        this.healthy = healthy;
    }

    /// Another member as this one sees it.
    ///
    /// @param matchIndex last entry that it is known to have
    /// @param silenceNanos time since its last reply
    record Candidate(RaftPeerId id, long matchIndex, long silenceNanos) {}

    /// The live voter that has most of the log; of equals the one that replied last, because a
    /// member that has just stopped has as much of the log as the live ones.
    static Optional<RaftPeerId> successor(
            Collection<Candidate> candidates, Set<RaftPeerId> voters, long aliveNanos) {
        return candidates.stream()
                .filter(candidate -> voters.contains(candidate.id()))
                .filter(candidate -> candidate.silenceNanos() <= aliveNanos)
                .max(
                        Comparator.comparingLong(Candidate::matchIndex)
                                .thenComparing(
                                        Comparator.comparingLong(Candidate::silenceNanos)
                                                .reversed()))
                .map(Candidate::id);
    }

    /// Called before this member stops. Does nothing if it doesn't lead; gives up after an election
    /// timeout, or when the successor no longer counts as alive, as when all members stop at once.
    public void transferBeforeStop() {
        if (!division.getInfo().isLeader() || observer.currentTerm().isEmpty()) {
            return;
        }
        successor(voter -> true)
                .ifPresentOrElse(
                        this::transferAndWait,
                        () -> LOG.info("leadership not transferred: no other voter responds"));
    }

    /// The best successor among the voters that `mayLead`, a healthy one if possible. Empty if this
    /// member doesn't lead, or none of them is alive.
    Optional<RaftPeerId> successor(Predicate<RaftPeerId> mayLead) {
        Predicate<RaftPeerId> preferred = mayLead.and(id -> healthy.test(PeerIds.member(id)));
        return observer.currentTerm()
                .flatMap(term -> successor(term, preferred).or(() -> successor(term, mayLead)));
    }

    /// Whether this member leads and got no reply of the follower for so long.
    private boolean isSilent(RaftPeerId follower, long nanos) {
        return observer.currentTerm()
                .filter(term -> term.silenceNanos(follower) > nanos)
                .isPresent();
    }

    private long aliveNanos() {
        return TimeUnit.MILLISECONDS.toNanos(MAX_MISSED_HEARTBEATS * observer.heartbeatMillis());
    }

    private Optional<RaftPeerId> successor(LeaderTerm term, Predicate<RaftPeerId> mayLead) {
        List<Candidate> others =
                term.appenders().stream()
                        .filter(appender -> mayLead.test(appender.getFollowerId()))
                        .map(appender ->
                                new Candidate(
                                        appender.getFollowerId(),
                                        appender.getFollower().getMatchIndex(),
                                        term.silenceNanos(appender.getFollowerId())))
                        .toList();
        return successor(others, Quorum.voters(division.getRaftConf()), aliveNanos());
    }

    /// A transfer to `successor`, not begun. This member must lead.
    LeadershipTransfer transferTo(RaftPeerId successor) {
        return transferTo(successor, electionTimeout.toNanos());
    }

    private LeadershipTransfer transferTo(RaftPeerId successor, long maxSilenceNanos) {
        return new LeadershipTransfer(
                division,
                observer,
                successor,
                electionTimeout,
                () -> isSilent(successor, maxSilenceNanos));
    }

    private void transferAndWait(RaftPeerId successor) {
        try {
            transferTo(successor, aliveNanos()).run(electionTimeout).join();
            LOG.info("leadership transferred to {}", successor);
        } catch (CompletionException failed) {
            LOG.info("stopping without a leadership transfer to {}", successor);
        }
    }
}
