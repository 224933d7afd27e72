package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.Health;
import io.leme.store.consensus.Health.Part;
import io.leme.store.ratis.health.HealthMonitor;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("cluster")
class SickMemberTest {
    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderThatIsBlockedInOneDirectionStepsAside(boolean inbound) {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node old = cluster.leader();
            get(old.submit("before"));
            int self = old.member();
            for (int other : cluster.others(self)) {
                (inbound ? cluster.relay(other, self) : cluster.relay(self, other)).cut();
            }

            assertReplaced(cluster, old, Part.NETWORK);
        }
    }

    @Test
    void aLeaderWhoseApplyHangsStepsAsideAndStillReplicates() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node old = cluster.leader();
            get(old.submit("before"));
            var mended = new CompletableFuture<Void>();
            old.state().beforeApply(mended::join);
            try {
                var _ = old.submit("not applied");
                assertReplaced(cluster, old, Part.APPLY);

                List<Integer> others = cluster.others(old.member());
                Cluster.Node next = cluster.leaderAmong(others);
                others.stream().filter(other -> other != next.member()).forEach(cluster::stop);
                assertThat(get(next.submit("with its disk"))).isEqualTo(new Outcome.Committed());
            } finally {
                mended.complete(null);
            }
        }
    }

    @Test
    void aLeaderThatCannotStepDownStopsItsHeartbeats() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node old = cluster.leader();
            get(old.submit("before"));
            synchronized (old.division()) {
                assertReplaced(cluster, old, Part.RAFT);
            }
        }
    }

    /// A damaged or sick member would otherwise make way for it.
    @Test
    void nobodyCountsOnAMemberThatHasDiverged() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node leader = cluster.leader();
            var judge = (HealthMonitor) leader.log().health();
            Cluster.Node follower = cluster.follower();
            cluster.passTimeUnder(
                    leader, "it is healthy", () -> judge.isHealthy(follower.member()));

            ((HealthMonitor) follower.log().health()).watchLineage(() -> true);

            cluster.passTimeUnder(leader, "it is unfit", () -> !judge.isHealthy(follower.member()));
        }
    }

    private static void assertReplaced(Cluster cluster, Cluster.Node old, Part sick) {
        Health health = old.log().health();
        cluster.passTimeUntil(
                "it steps aside", () -> health.verdict().aside() && health.verdict().isSick(sick));
        Cluster.Node next = cluster.leaderAmong(cluster.others(old.member()));
        assertThat(get(next.submit("after"))).isEqualTo(new Outcome.Committed());
    }
}
