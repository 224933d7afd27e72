package io.leme.store.service.cluster;

import io.leme.store.apply.MemberRecord;
import io.leme.store.apply.MemberRegistry;
import io.leme.store.config.SocketUrl;
import io.leme.store.consensus.Leadership;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.Membership.Peer;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reconciles Raft's membership with the members of the cluster, one change at a time: removed
/// members leave the log, promoted ones get their vote, and new ones are added when they run. They
/// take turns, so that one that never starts does not block the others. A leader that was removed
/// first transfers the leadership, as soon as another member can take it.
///
/// [#run] has to be called periodically by one thread. Only the leader changes anything.
public final class RaftMembershipReconciler {
    private static final Logger LOG = LoggerFactory.getLogger(RaftMembershipReconciler.class);
    private static final Duration HANDOVER = Duration.ofSeconds(2);

    private final Members members;
    private final Supplier<MemberRegistry> registry;
    private final Membership membership;
    private final Leadership leadership;

    /// The member of the pending change, or 0.
    private volatile long changing;

    /// The member that was last added or promoted.
    private long last;

    public RaftMembershipReconciler(
            Members members,
            Supplier<MemberRegistry> registry,
            Membership membership,
            Leadership leadership) {
        this.members = members;
        this.registry = registry;
        this.membership = membership;
        this.leadership = leadership;
    }

    /// Whether a removed member has left the log for good. Only the leader knows.
    boolean hasLeftLog(long member) {
        return leadership.isLeader()
                && registry.get().removed().contains(member)
                && changing != member
                && membership.isRemoved(member);
    }

    public void run() {
        if (!leadership.isLeader() || changing != 0) {
            return;
        }
        List<Peer> now = membership.current();
        MemberRegistry wanted = registry.get();
        Optional<Peer> removed =
                now.stream()
                        .filter(peer -> wanted.removed().contains(peer.id()))
                        .filter(peer -> peer.id() != leadership.self())
                        .findFirst();
        if (removed.isPresent()) {
            change("removing", removed.get().id(), without(now, removed.get()));
            return;
        }
        if (wanted.removed().contains(leadership.self()) && isHandingOver(wanted)) {
            return;
        }
        next(now, wanted)
                .ifPresent(member -> {
                    last = member.id();
                    find(now, member)
                            .ifPresentOrElse(
                                    peer -> promote(now, peer), () -> addWhenItRuns(now, member));
                });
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

    private static boolean isWaiting(List<Peer> now, MemberRecord member) {
        return find(now, member).map(peer -> peer.learner() && !member.learner()).orElse(true);
    }

    private static Optional<Peer> find(List<Peer> now, MemberRecord member) {
        return now.stream().filter(peer -> peer.id() == member.id()).findFirst();
    }

    /// False while no other member can lead.
    private boolean isHandingOver(MemberRegistry wanted) {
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

    private void addWhenItRuns(List<Peer> now, MemberRecord member) {
        changing = member.id();
        var url = new SocketUrl(URI.create(member.peerUrls().getFirst()));

        List<Peer> next = new ArrayList<>(now);
        next.add(new Peer(member.id(), url.host(), url.port(), member.learner()));
        var _ =
                members.isReachable(member.id())
                        .whenComplete((reachable, failure) -> {
                            // It may have been removed meanwhile, and be about to stop.
                            boolean removed = registry.get().removed().contains(member.id());
                            if (failure == null && reachable && !removed) {
                                change("adding", member.id(), next);
                            } else {
                                changing = 0;
                            }
                        });
    }

    private void promote(List<Peer> now, Peer learner) {
        List<Peer> next = without(now, learner);
        next.add(new Peer(learner.id(), learner.host(), learner.port(), false));
        change("promoting", learner.id(), next);
    }

    private void change(String what, long id, List<Peer> next) {
        changing = id;
        LOG.info("{} member {}", what, Long.toHexString(id));
        var _ =
                membership
                        .change(next)
                        .whenComplete((done, failure) -> {
                            changing = 0;
                            LOG.info(
                                    "{} member {}: {}",
                                    what,
                                    Long.toHexString(id),
                                    failure == null ? "done" : "" + failure);
                        });
    }

    private static List<Peer> without(List<Peer> peers, Peer gone) {
        List<Peer> left = new ArrayList<>(peers);
        left.remove(gone);
        return left;
    }
}
