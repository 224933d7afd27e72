package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.config.RatisSettings.Retention;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class IdlePurgeTest {
    private static final Retention SMALL_SEGMENTS = new Retention(10_000, 2_000, 8 << 10);

    @TempDir Path directory;

    @Test
    void theRetainedLogIsPurgedWithoutANewEntryAndTheMemberRestarts() {
        try (Cluster cluster = Cluster.start(directory, 1, SMALL_SEGMENTS, Optional.empty())) {
            Cluster.Node node = cluster.leader();
            List<String> lines = writeThenPurge(node);

            cluster.stop(node.member());
            cluster.start(node.member());
            get(cluster.leader().submit("after the restart"));

            assertThat(cluster.leader().state().lines())
                    .startsWith(lines.toArray(String[]::new))
                    .hasSize(lines.size() + 1);
        }
    }

    @Test
    void aMemberThatLacksThePurgedEntriesCatchesUpWithoutANewEntry() {
        try (Cluster cluster = Cluster.start(directory, 3, SMALL_SEGMENTS, Optional.empty())) {
            int away = cluster.follower().member();
            cluster.stop(away);
            List<String> lines = writeThenPurge(cluster.leaderAmong(cluster.others(away)));

            cluster.start(away);

            eventually("it catches up", () -> cluster.node(away).state().lines().equals(lines));
            assertThat(cluster.node(away).halts()).isEmpty();
        }
    }

    /// Writes entries, flushes the state, and purges the log without a further write. Returns the
    /// lines of the state.
    private static List<String> writeThenPurge(Cluster.Node node) {
        RaftServer.Division division = node.division();
        for (int i = 0; i < 30; i++) {
            get(node.submit(i + "x".repeat(1000)));
        }
        long last = node.state().applied().index();
        node.log().space().flushState();
        eventually(
                "the snapshot after the flush",
                () -> {
                    var snapshot = division.getStateMachine().getLatestSnapshot();
                    return snapshot != null && snapshot.getIndex() == last;
                });
        assertThat(division.getRaftLog().getStartIndex()).isZero();

        // A member with a full disk asks for a purge at each check of its free space.
        eventually(
                "the log is purged",
                () -> {
                    node.log().space().purgeDurable();
                    return division.getRaftLog().getStartIndex() > last / 2;
                });

        assertThat(node.state().applied().index()).isEqualTo(last);
        return node.state().lines();
    }
}
