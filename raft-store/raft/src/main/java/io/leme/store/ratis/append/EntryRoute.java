package io.leme.store.ratis.append;

import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.Membership.Peer;
import io.leme.store.ratis.append.NetworkDelay.Route;
import io.leme.store.ratis.replication.FollowerCommit;
import java.util.List;
import java.util.function.Supplier;

/// The members that an entry of this member has to reach now. A leader's entry goes to enough
/// voters for a quorum. A follower's goes to the leader, and takes about as long again if the
/// follower has to be told of the commit.
public record EntryRoute(LeaderView leadership, Membership membership, FollowerCommit commits)
        implements Supplier<Route> {
    @Override
    public Route get() {
        long self = leadership.self();
        long leader = leadership.leader().orElse(self);
        if (leader != self) {
            return new Route(List.of(leader), 1, commits.isUsedIn(leadership.term()) ? 1 : 2);
        }
        List<Long> voters =
                membership.current().stream()
                        .filter(peer -> !peer.learner() && peer.id() != self)
                        .map(Peer::id)
                        .toList();
        return new Route(voters, (voters.size() + 1) / 2, 1);
    }
}
