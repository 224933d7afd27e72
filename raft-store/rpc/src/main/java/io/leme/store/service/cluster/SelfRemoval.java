package io.leme.store.service.cluster;

import io.leme.store.apply.MemberRegistry;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Membership;
import io.leme.store.consensus.PeerCalls;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stops this member after it was removed from the cluster.
///
/// The log's membership follows later ([RaftMembershipReconciler]): a change that began before,
/// such as a new member that fetches the state, can take minutes. Until then the vote of this
/// member may be needed, so it stays. Only the leader knows when it may stop, because the entry
/// that removes a member from the log is not sent to it any more.
///
/// A member that was down during its removal gets no entries at all. So a member without a leader
/// asks too.
///
/// [#run] has to be called periodically by one thread.
public final class SelfRemoval {
    private static final Logger LOG = LoggerFactory.getLogger(SelfRemoval.class);
    private static final byte MAY_STOP = 22;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /// Applies while there is no leader. A normal election ends before the first request.
    private static final int RUNS_BETWEEN_QUESTIONS = 10;

    private final long self;
    private final Members members;
    private final Supplier<MemberRegistry> registry;
    private final Membership membership;
    private final LeaderView leadership;
    private final PeerCalls peers;
    private final Supplier<Set<Long>> others;
    private final CompletableFuture<Void> completed = new CompletableFuture<>();
    private boolean leaving;
    private long runsWithoutLeader;

    /// @param reconciler tells removed members, where this one leads, whether they may stop
    /// @param others the members with an address, which the state may not know yet
    public SelfRemoval(
            LeaderView leadership,
            Members members,
            Supplier<MemberRegistry> registry,
            Membership membership,
            RaftMembershipReconciler reconciler,
            PeerCalls peers,
            Supplier<Set<Long>> others) {
        this.others = others;
        this.self = leadership.self();
        this.leadership = leadership;
        this.members = members;
        this.registry = registry;
        this.membership = membership;
        this.peers = peers;
        peers.serve(
                MAY_STOP,
                member -> {
                    boolean mayStop = reconciler.hasLeftLog(ByteBuffer.wrap(member).getLong());
                    return CompletableFuture.completedFuture(new byte[] {(byte) (mayStop ? 1 : 0)});
                });
    }

    /// Completes when this member was removed and is not needed any more.
    public CompletableFuture<Void> completed() {
        return completed.thenRun(members::leftLog);
    }

    public void run() {
        if (completed.isDone()) {
            return;
        }
        if (registry.get().removed().contains(self)) {
            leave();
        } else if (members.awaitsOwnRemoval()) {
            askOthers();
        } else if (leadership.leader().isPresent()) {
            runsWithoutLeader = 0;
        } else if (++runsWithoutLeader % RUNS_BETWEEN_QUESTIONS == 0) {
            askOthers();
        }
    }

    private void leave() {
        if (!leaving) {
            leaving = true;
            LOG.info("this member was removed from the cluster: it runs until Raft has removed it");
            var _ = membership.expectRemoval().thenRun(() -> completed.complete(null));
        }
        if (members.ids().isEmpty()) {
            completed.complete(null);
        }
        askOthers();
    }

    private void askOthers() {
        byte[] question = PeerCalls.payload(self);
        for (long other : others.get()) {
            if (other == self) {
                continue;
            }
            var _ =
                    peers.call(other, MAY_STOP, question, TIMEOUT)
                            .thenAccept(reply -> {
                                if (reply[0] != 0) {
                                    completed.complete(null);
                                }
                            });
        }
    }
}
