package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.MemberRecord;
import io.leme.store.apply.MemberRegistry;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Membership.Peer;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.service.DirectCalls;
import io.leme.store.service.OpenGate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RaftMembershipReconcilerTest {
    private final ListedMembership log = new ListedMembership();
    private final DirectCalls calls = new DirectCalls();
    private final LeaderView leadership = new AppointedLeadership(1, 1);
    private MemberRegistry registry = MemberRegistry.EMPTY;
    private final Members members = members(() -> registry, leadership, calls.of(1));
    private final RaftMembershipReconciler roster =
            new RaftMembershipReconciler(members, () -> registry, log, leadership, Runnable::run);

    @Test
    void aRemovedLeaderTakesOthersInWhileNobodyCanTakeItsPlace() {
        log.peers.add(ListedMembership.peer(1));
        registry = new MemberRegistry(List.of(record(2, "http://second:2")), Set.of(1L));
        var _ = members(() -> registry, leadership, calls.of(2));

        roster.run();

        assertThat(log.wanted).extracting(Peer::id).containsExactly(1L, 2L);
    }

    @Test
    void aMemberThatNeverStartsKeepsNobodyOut() {
        log.peers.add(ListedMembership.peer(1));
        log.peers.add(new Peer(3, "log", 3, true));
        registry =
                new MemberRegistry(
                        List.of(
                                record(2, "http://never:2"),
                                record(3, "http://promoted:3"),
                                record(4, "http://new:4")),
                        Set.of());
        var _ = members(() -> registry, leadership, calls.of(4));

        roster.run();
        assertThat(log.wanted).isEmpty();
        roster.run();
        assertThat(log.wanted).containsExactly(ListedMembership.peer(1), ListedMembership.peer(3));
        log.change.complete(null);
        roster.run();
        assertThat(log.wanted).extracting(Peer::id).containsExactly(1L, 3L, 4L);
        log.change.complete(null);
        roster.run();
        roster.run();
        assertThat(log.wanted).extracting(Peer::id).containsExactly(1L, 3L);
    }

    private static MemberRecord record(long id, String url) {
        return new MemberRecord(id, "", List.of(url), List.of());
    }

    /// The members as one of them sees them.
    static Members members(
            Supplier<MemberRegistry> registry, LeaderView leadership, PeerCalls peers) {
        return new Members(
                new Members.Settings(7, List.of(), true, 1, false, urls -> 0),
                registry,
                new OpenGate(),
                () -> command -> CompletableFuture.failedFuture(new IllegalStateException()),
                leadership,
                peers,
                new ListedMembership());
    }
}
