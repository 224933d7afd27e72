package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.Leadership;
import io.leme.store.consensus.Membership;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
                            new Leadership.Listener() {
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
