package io.leme.store.service.cluster;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.leme.store.apply.MemberRecord;
import io.leme.store.apply.MemberRegistry;
import io.leme.store.config.SocketUrl;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.Membership.Peer;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reconciles Raft's membership with the members of the cluster, one change at a time: removed
/// members leave the log, promoted ones get their vote, and new ones are added when they run. They
/// take turns, so that one that never starts does not block the others. A leader that was removed
/// first transfers the leadership, as soon as another member can take it.
///
/// With `--odd-voters` every member enters the log as a learner, and [OddVoters] decides who votes.
///
/// [#run] has to be called periodically by one thread. Only the leader changes anything.
public final class RaftMembershipReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMembershipReconciler.class);
    private static final Duration HANDOVER = Duration.ofSeconds(2);

    private final Members members;
    private final Supplier<MemberRegistry> registry;
    private final Membership membership;
    private final LeaderView leadership;
    private final Executor runner;

    /// The member of the pending change, or 0.
    private volatile long changing;

    /// The member that was last added or promoted.
    private long last;

    /// The last term in which this member has run as the leader.
    private long term;

    /// @param runner the thread that calls [#run]
    public RaftMembershipReconciler(
            Members members,
            Supplier<MemberRegistry> registry,
            Membership membership,
            LeaderView leadership,
            Executor runner) {
        this.runner = runner;
        this.members = members;
        this.registry = registry;
        this.membership = membership;
        this.leadership = leadership;
    }

    /// Whether a removed member has left the log for good. Only the leader knows.
    boolean hasLeftLog(long member) {
        return leadership.isLeader()
                && isExcluded(member)
                && (members.keepsVotersOdd()
                        ? members.isSettledWithout(member)
                        : membership.isRemoved(member));
    }

    /// Whether a removed member has no part in the log any more, as far as this one knows.
    public boolean isExcluded(long member) {
        return registry.get().removed().contains(member)
                && changing != member
                && !membership.voters().contains(member)
                && membership.current().stream().noneMatch(peer -> peer.id() == member);
    }

    public void run() {
        if (!leadership.isLeader()) {
            return;
        }
        if (changing != 0) {
            if (members.keepsVotersOdd()) {
                membership.skipStalledCatchUp(members::wasRemoved);
            }
            return;
        }
        List<Peer> now = membership.current();
        MemberRegistry wanted = registry.get();
        if (members.keepsVotersOdd() && isChangingVotes(now, wanted)) {
            return;
        }
        Optional<Peer> removed =
                now.stream()
                        .filter(peer -> wanted.removed().contains(peer.id()))
                        .filter(peer -> peer.id() != leadership.self())
                        .filter(peer -> peer.learner() || !members.keepsVotersOdd())
                        .findFirst();
        if (removed.isPresent()) {
            change("removing", List.of(removed.get()), without(now, removed.get()));
            return;
        }
        if (isHandingOver(wanted)) {
            return;
        }
        next(now, wanted)
                .ifPresent(member -> {
                    last = member.id();
                    find(now, member)
                            .ifPresentOrElse(
                                    peer -> promote(now, peer), () -> addWhenItRuns(member));
                });
    }

    private boolean isChangingVotes(List<Peer> now, MemberRegistry wanted) {
        if (term != leadership.term()) {
            // Members that have not answered a new leader yet would be taken for silent.
            term = leadership.term();
            return true;
        }
        if (isHandingOver(wanted)) {
            return true;
        }
        List<Peer> changed = oddVoters(now, wanted).next();
        if (changed.isEmpty()) {
            return false;
        }
        List<Peer> next = new ArrayList<>(now);
        next.replaceAll(peer -> changed.contains(peer) ? withOtherRole(peer) : peer);
        Peer first = changed.getFirst();
        if (wanted.removed().contains(first.id())) {
            change("removing", changed, without(now, first));
        } else {
            change(first.learner() ? "promoting" : "demoting", changed, next);
        }
        return true;
    }

    private OddVoters oddVoters(List<Peer> now, MemberRegistry wanted) {
        long self = leadership.self();
        Set<Long> inSync =
                now.stream()
                        .map(Peer::id)
                        .filter(id -> id == self || membership.isInSync(id))
                        .collect(toSet());
        return new OddVoters(self, now, wanted.removed(), members.eligibleToVote(), inSync);
    }

    /// The next member to add or to promote, after the last one. The registry has members in the
    /// order of their ids.
    private Optional<MemberRecord> next(List<Peer> now, MemberRegistry wanted) {
        List<MemberRecord> waiting =
                wanted.members().stream().filter(member -> isWaiting(now, member)).toList();
        return waiting.stream()
                .filter(member -> Long.compareUnsigned(member.id(), last) > 0)
                .findFirst()
                .or(() -> waiting.stream().findFirst());
    }

    private boolean isWaiting(List<Peer> now, MemberRecord member) {
        return find(now, member)
                .map(peer -> peer.learner() && !entersAsLearner(member))
                .orElse(true);
    }

    private boolean entersAsLearner(MemberRecord member) {
        return member.learner() || members.keepsVotersOdd();
    }

    private static Optional<Peer> find(List<Peer> now, MemberRecord member) {
        return now.stream().filter(peer -> peer.id() == member.id()).findFirst();
    }

    /// False unless this member was removed, and another one can lead.
    private boolean isHandingOver(MemberRegistry wanted) {
        if (!wanted.removed().contains(leadership.self())) {
            return false;
        }
        OptionalLong successor = leadership.successor(id -> !wanted.removed().contains(id));
        if (successor.isEmpty()) {
            return false;
        }
        changing = successor.getAsLong();
        var _ =
                leadership
                        .transferTo(successor.getAsLong(), HANDOVER)
                        .whenComplete((done, failure) -> changing = 0);
        return true;
    }

    private void addWhenItRuns(MemberRecord member) {
        changing = member.id();
        var _ =
                members.isReachable(member.id())
                        .whenComplete((reachable, failure) -> {
                            // It may have been removed meanwhile, and be about to stop.
                            boolean removed = registry.get().removed().contains(member.id());
                            if (failure == null && reachable && !removed) {
                                add(peerOf(member, entersAsLearner(member)));
                            } else {
                                changing = 0;
                            }
                        });
    }

    private void add(Peer newcomer) {
        List<Peer> next = new ArrayList<>(membership.current());
        next.removeIf(peer -> peer.id() == newcomer.id());
        if (members.keepsVotersOdd() && next.size() == 1) {
            // A member that was alone may have moved, and Ratis takes no change of only an address.
            registry.get()
                    .member(next.getFirst().id())
                    .ifPresent(only -> next.set(0, peerOf(only, false)));
        }
        next.add(newcomer);
        change("adding", List.of(newcomer), next);
    }

    private static Peer peerOf(MemberRecord member, boolean learner) {
        var url = new SocketUrl(URI.create(member.peerUrls().getFirst()));
        return new Peer(member.id(), url.host(), url.port(), learner);
    }

    private void promote(List<Peer> now, Peer learner) {
        List<Peer> next = without(now, learner);
        next.add(withOtherRole(learner));
        change("promoting", List.of(learner), next);
    }

    private static Peer withOtherRole(Peer peer) {
        return new Peer(peer.id(), peer.host(), peer.port(), !peer.learner());
    }

    private void change(String what, List<Peer> changed, List<Peer> next) {
        changing = changed.getFirst().id();
        String ids =
                changed.stream().map(peer -> Long.toHexString(peer.id())).collect(joining(" and "));
        LOG.info("{} member {}", what, ids);
        CompletableFuture<Void> change = membership.change(next);
        var _ =
                change.whenComplete((_, failure) -> {
                    changing = 0;
                    LOG.info(
                            "{} member {}: {}", what, ids, failure == null ? "done" : "" + failure);
                    if (failure == null && members.keepsVotersOdd()) {
                        // At once, because the number of voters may be even now.
                        runner.execute(this::run);
                    }
                });
    }

    private static List<Peer> without(List<Peer> peers, Peer gone) {
        List<Peer> left = new ArrayList<>(peers);
        left.remove(gone);
        return left;
    }
}
