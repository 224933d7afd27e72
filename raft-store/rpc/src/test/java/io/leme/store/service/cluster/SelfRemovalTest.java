package io.leme.store.service.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.apply.MemberRecord;
import io.leme.store.apply.MemberRegistry;
import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Membership.Peer;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.service.AppointedLeadership;
import io.leme.store.service.DirectCalls;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// Members follow each other's changes: member 1 leads.
class SelfRemovalTest {
    private static final long LEADER = 1;

    private final DirectCalls calls = new DirectCalls();
    private final ListedMembership log = new ListedMembership();
    private MemberRegistry registry = registry(Set.of(), 1, 2, 3);

    private final Member leader = new Member(LEADER);
    private final Member second = new Member(2);
    private final Member third = new Member(3);

    @Test
    void whoWasRemovedStaysWhileTheLogCountsIt() {
        members(1, 2);
        leader.roster.run();
        assertThat(ids(log.wanted)).as("the third is taken in").containsExactly(1L, 2L, 3L);

        registry = registry(Set.of(2L), 1, 3);
        leader.roster.run();
        second.departure.run();
        assertThat(second.gone).as("its vote is needed").isNotDone();

        members(1, 2, 3);
        log.change.complete(null);
        leader.roster.run();
        assertThat(ids(log.wanted)).containsExactly(1L, 3L);
        second.departure.run();
        assertThat(second.gone).isNotDone();

        members(1, 3);
        log.change.complete(null);
        second.departure.run();
        assertThat(second.gone).isCompleted();
        third.departure.run();
        assertThat(third.gone).isNotDone();
    }

    @Test
    void whoWasRemovedWhileItIsTakenInStaysUntilThatHasFailed() {
        members(1, 2);
        leader.roster.run();
        registry = registry(Set.of(3L), 1, 2);
        third.departure.run();
        assertThat(third.gone).as("it may be in the log at any moment").isNotDone();

        log.change.completeExceptionally(new StoreErrorException(StoreError.UNHEALTHY));
        third.departure.run();
        assertThat(third.gone).isCompleted();
    }

    @Test
    void whoseLogHasEndedIsNotNeeded() {
        members(1, 2);
        registry = registry(Set.of(2L), 1);
        second.departure.run();
        assertThat(second.gone).isNotDone();
        log.ended.complete(null);
        assertThat(second.gone).isCompleted();
    }

    @Test
    void whoIsTheLastMemberNeedsNoLeave() {
        members(1);
        registry = registry(Set.of(1L, 2L, 3L));
        leader.departure.run();
        assertThat(leader.gone).isCompleted();
    }

    private void members(long... ids) {
        log.peers.clear();
        Arrays.stream(ids).mapToObj(ListedMembership::peer).forEach(log.peers::add);
    }

    private static List<Long> ids(List<Peer> peers) {
        return peers.stream().map(Peer::id).toList();
    }

    private static MemberRegistry registry(Set<Long> removed, long... ids) {
        return new MemberRegistry(
                Arrays.stream(ids).mapToObj(SelfRemovalTest::record).toList(), removed);
    }

    private static MemberRecord record(long id) {
        return new MemberRecord(id, "m" + id, List.of("http://url:" + id), List.of());
    }

    private final class Member {
        private final RaftMembershipReconciler roster;
        private final SelfRemoval departure;
        private final CompletableFuture<Void> gone;

        private Member(long self) {
            LeaderView leadership = new AppointedLeadership(self, LEADER);
            PeerCalls peers = calls.of(self);
            Members members =
                    RaftMembershipReconcilerTest.members(() -> registry, leadership, peers);
            roster =
                    new RaftMembershipReconciler(
                            members, () -> registry, log, leadership, Runnable::run);
            departure =
                    new SelfRemoval(
                            leadership,
                            members,
                            () -> registry,
                            log,
                            roster,
                            peers,
                            () -> Set.copyOf(members.ids()));
            gone = departure.completed();
        }
    }
}
