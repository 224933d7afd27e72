package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.LeaderView;
import io.leme.store.consensus.Membership;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.server.impl.Campaign;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A member that was removed from the cluster and is still one of the log.
@Tag("cluster")
class LeavingTest {
    @TempDir Path directory;

    @Test
    void itTakesPartUntilTheLogIsWithoutIt() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node leaving = cluster.leader();
            Membership members = leaving.log().membership();
            CompletableFuture<Void> ended = leaving.log().membership().expectRemoval();
            assertThat(members.isRemoved(leaving.member())).isFalse();

            get(
                    members.change(
                            members.current().stream()
                                    .filter(peer -> peer.id() != leaving.member())
                                    .toList()));

            assertThat(members.isRemoved(leaving.member())).isTrue();
            get(ended);
            assertThat(leaving.halts()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderThatIsElectedDuringTheChangeSendsItsLogOnlyIfItStaysAsALearner(boolean stays) {
        try (Cluster cluster = Cluster.start(directory, 2)) {
            Cluster.Node leader = cluster.leaderAmong(List.of(1));
            cluster.isolate(2);
            var peers = List.of(cluster.peer(1, 1, false), cluster.peer(1, 2, true));
            var _ = leader.log().membership().change(stays ? peers : peers.subList(0, 1));
            eventually("the change has begun", () -> leader.log().membership().mayLackVote(1));
            assertThat(leader.log().membership().voters()).containsOnly(1L, 2L);
            Campaign.resign(leader.division());
            cluster.reconnect(2);

            var _ = get(cluster.leaderAmong(List.of(1)).submit("after"));

            assertThat(leader.log().membership().voters()).containsOnly(1L);
            if (stays) {
                eventually(
                        "it has the entry",
                        () -> cluster.node(2).state().lines().contains("after"));
            } else {
                // The member gets a new timer when it loses its election. The test waits for that,
                // because the member may be a candidate for less time than one poll.
                var removed = cluster.node(2).division();
                Optional<Thread> timer = Campaign.timer(removed);
                cluster.passTimeUntil(
                        "its election timer is replaced",
                        () -> !Campaign.timer(removed).equals(timer));
                assertThat(cluster.node(2).state().lines()).isEmpty();
            }
        }
    }

    /// Nothing but the tick tells that there is no leader.
    @Test
    void itsClockGoesOn() {
        try (Cluster cluster = Cluster.start(directory, 2)) {
            Cluster.Node leader = cluster.leader();
            Cluster.Node leaving = cluster.follower();
            var _ = leaving.log().membership().expectRemoval();
            CompletableFuture<Void> alone = new CompletableFuture<>();
            eventually(
                    "it knows its leader", () -> leaving.log().leadership().leader().isPresent());
            leaving.log()
                    .leadership()
                    .addListener(
                            new LeaderView.Listener() {
                                @Override
                                public void leaderChanged(OptionalLong known) {
                                    if (known.isEmpty()) {
                                        alone.complete(null);
                                    }
                                }
                            });
            cluster.isolate(leader.member());
            cluster.passTimeUntil("it has no leader", alone::isDone);
        }
    }
}
