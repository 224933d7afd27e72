package io.leme.store.ratis.leadership;

import io.leme.store.base.Ticker;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.PeerCounters;
import io.leme.store.ratis.peer.PeerTraffic;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/// Tracks which peers are connected (etcd: `active peers`): all followers for the leader, only the
/// leader for a follower, because followers send each other nothing.
///
/// Called by one thread.
public final class PeerActivity {
    private final PeerTraffic traffic;
    private final FollowerObserver observer;
    private final LeaderView leadership;
    private final Ticker ticker;
    private final long silenceNanos;
    private OptionalLong lastLeader = OptionalLong.empty();
    private long leaderSeenNanos;

    /// @param silence time without a known leader after which the last one counts as disconnected
    public PeerActivity(
            PeerTraffic traffic,
            FollowerObserver observer,
            LeaderView leadership,
            Ticker ticker,
            Duration silence) {
        this.traffic = traffic;
        this.observer = observer;
        this.leadership = leadership;
        this.ticker = ticker;
        this.silenceNanos = silence.toNanos();
    }

    /// Called on every tick.
    public void check() {
        Optional<LeaderTerm> term = observer.currentTerm();
        if (term.isPresent()) {
            lastLeader = OptionalLong.empty();
            observer.roundTrips().checkConnected(term.get());
            return;
        }
        OptionalLong leader = leadership.leader();
        if (leader.isPresent()) {
            lastLeader = leader;
            leaderSeenNanos = ticker.nanos();
            traffic.peers().forEach((id, peer) -> peer.setActive(id == leader.getAsLong()));
        } else if (lastLeader.isPresent() && ticker.nanos() - leaderSeenNanos > silenceNanos) {
            traffic.ofKnown(lastLeader.getAsLong()).ifPresent(PeerCounters::disconnected);
        }
    }
}
