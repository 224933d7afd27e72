package io.leme.store.ratis.leadership;

import io.leme.store.consensus.LeaderView;
import io.leme.store.error.StoreError;
import io.leme.store.ratis.config.PeerIds;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// [LeaderView] as Ratis knows it.
///
/// Listeners are told of changes, and a new listener of the present state at once: a single member
/// is elected before anybody listens, and only once. [#refresh] is called on Ratis' events and on
/// every tick, because Ratis has no event for "no leader is known".
public final class RatisLeadership implements LeaderView {
    private static final Logger LOG = LoggerFactory.getLogger(RatisLeadership.class);

    private final long self;
    private final RaftServer.Division division;
    private final FollowerObserver observer;
    private final LongSupplier appliedIndex;
    private final LeadershipHandover handover;
    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private OptionalLong announcedLeader = OptionalLong.empty();
    private long announcedTerm;
    private boolean announcedLeading;

    public RatisLeadership(
            long self,
            RaftServer.Division division,
            FollowerObserver observer,
            LongSupplier appliedIndex,
            LeadershipHandover handover) {
        this.self = self;
        this.division = division;
        this.observer = observer;
        this.appliedIndex = appliedIndex;
        this.handover = handover;
    }

    @Override
    public long self() {
        return self;
    }

    @Override
    public OptionalLong leader() {
        RaftPeerId leader = division.getInfo().getLeaderId();
        return leader == null || (leader.equals(division.getId()) && isSteppingDown())
                ? OptionalLong.empty()
                : OptionalLong.of(PeerIds.member(leader));
    }

    @Override
    public boolean isLeader() {
        return division.getInfo().isLeader()
                && division.getInfo().isLeaderReady()
                && !isSteppingDown();
    }

    /// Whether [QuorumWatchdog] has ended this member's leadership, and Ratis has not followed yet.
    private boolean isSteppingDown() {
        long term = term();
        return observer.lastTerm()
                .filter(known -> known.number() == term && known.hasEnded())
                .isPresent();
    }

    @Override
    public long term() {
        return division.getInfo().getCurrentTerm();
    }

    @Override
    public long committedIndex() {
        return division.getRaftLog().getLastCommittedIndex();
    }

    @Override
    public long readIndex() {
        // Uses the last term, because it may have ended since the caller confirmed it.
        return observer.lastTerm()
                .map(term -> term.readIndex(division.getRaftLog()))
                .orElseGet(this::committedIndex);
    }

    @Override
    public long appliedIndex() {
        return appliedIndex.getAsLong();
    }

    @Override
    public OptionalLong successor(LongPredicate mayLead) {
        return handover.successor(voter -> mayLead.test(PeerIds.member(voter))).stream()
                .mapToLong(PeerIds::member)
                .findFirst();
    }

    @Override
    public CompletableFuture<Void> transferTo(long member, Duration timeout) {
        // One that has just been elected gives the leadership away when it is ready, as in etcd.
        if (!division.getInfo().isLeader() || isSteppingDown()) {
            return StoreError.NOT_LEADER.failedFuture();
        }
        if (member == self) {
            return CompletableFuture.completedFuture(null);
        }
        return handover.transferTo(PeerIds.peer(member)).run(timeout);
    }

    @Override
    public synchronized void addListener(Listener listener) {
        listeners.add(listener);
        if (announcedLeader.isPresent()) {
            listener.leaderChanged(announcedLeader);
        }
        if (announcedLeading) {
            listener.elected(announcedTerm);
        }
    }

    /// Announces what has changed since the last call.
    public synchronized void refresh() {
        long term = term();
        boolean leading = isLeader();
        OptionalLong leader = leader();
        if (announcedLeading && (!leading || term != announcedTerm)) {
            announcedLeading = false;
            LOG.info("no longer leading in term {}", announcedTerm);
            listeners.forEach(Listener::deposed);
        }
        if (!leader.equals(announcedLeader)) {
            announcedLeader = leader;
            LOG.debug("leader is {} in term {}", name(leader), term);
            listeners.forEach(listener -> listener.leaderChanged(leader));
        }
        if (leading && !announcedLeading) {
            announcedLeading = true;
            announcedTerm = term;
            LOG.info("leading in term {}", term);
            listeners.forEach(listener -> listener.elected(term));
        }
    }

    private static String name(OptionalLong leader) {
        return leader.isEmpty() ? "not known" : Long.toHexString(leader.getAsLong());
    }
}
