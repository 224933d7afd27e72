package io.leme.store.service.cluster;

import io.leme.store.consensus.Membership.Peer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// Chooses the next change of votes with `--odd-voters`: towards the largest odd number of the
/// voters that stay and the *spares*, which are learners of the log that are ready to vote.
///
/// Voters change one at a time, in the order that tolerates the most failures on the way: silent
/// ones go, spares come, and those that run go last. A single voter promotes two spares at once,
/// because with one of them it would depend on that one.
///
/// @param peers the members of the log
/// @param removed from the cluster
/// @param eligible the members that may get a vote
/// @param inSync the members that answer and have caught up, with the leader
record OddVoters(
        long leader, List<Peer> peers, Set<Long> removed, Set<Long> eligible, Set<Long> inSync) {
    /// The learners that get a vote next, or the voter that loses it. Empty if nothing is to
    /// change, or can change without a loss of the quorum.
    List<Peer> next() {
        List<Peer> voters = peers.stream().filter(peer -> !peer.learner()).toList();
        List<Peer> staying = voters.stream().filter(peer -> !removed.contains(peer.id())).toList();
        List<Peer> going = new ArrayList<>(voters);
        going.removeAll(staying);
        List<Peer> coming = new ArrayList<>(peers.stream().filter(this::isSpare).toList());
        if ((staying.size() + coming.size()) % 2 == 0) {
            if (coming.isEmpty()) {
                going.addAll(firstToGo(staying));
            } else {
                coming.removeLast();
            }
        }
        List<Peer> first = firstToGo(going);
        if (!coming.isEmpty() && first.stream().allMatch(this::isInSync)) {
            return coming.stream().limit(voters.size() == 1 ? 2 : 1).toList();
        }
        List<Peer> left = voters.stream().filter(peer -> !first.contains(peer)).toList();
        return 2 * left.stream().filter(this::isInSync).count() > left.size() ? first : List.of();
    }

    /// At most one: a silent one if possible, and never the leader.
    private List<Peer> firstToGo(List<Peer> voters) {
        return voters.stream()
                .filter(peer -> peer.id() != leader)
                .sorted(Comparator.comparing(this::isInSync))
                .limit(1)
                .toList();
    }

    private boolean isSpare(Peer peer) {
        return peer.learner() && eligible.contains(peer.id()) && isInSync(peer);
    }

    private boolean isInSync(Peer peer) {
        return inSync.contains(peer.id());
    }
}
