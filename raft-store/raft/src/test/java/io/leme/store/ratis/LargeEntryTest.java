package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.EntryLog.Outcome;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.server.impl.Campaign;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Entries above the usual size, of which only one member has been told.
@Tag("cluster")
class LargeEntryTest {
    private static final int MEBIBYTE = 1 << 20;

    @TempDir Path directory;

    @Test
    void membersWithTheUsualLimitWriteSendAndReadThem() {
        try (Cluster cluster = Cluster.unstarted(directory, 3)) {
            cluster.limitEntries(2, 18 * MEBIBYTE);
            List.of(1, 2).forEach(cluster::start);
            Campaign.begin(cluster.node(1).division());
            var _ = cluster.leader();
            List<Integer> sizes = List.of(8 * MEBIBYTE, 1, 17 * MEBIBYTE, 2, 9 * MEBIBYTE);

            assertThat(get(cluster.node(1).submit("x".repeat(9 * MEBIBYTE))))
                    .isInstanceOf(Outcome.NotAppended.class);
            for (int size : sizes) {
                assertThat(get(cluster.node(2).submit("x".repeat(size))))
                        .isEqualTo(new Outcome.Committed());
            }
            cluster.start(3);
            eventually("the late member has them", () -> sizes(cluster.node(3)).equals(sizes));
            assertThat(cluster.node(3).halts()).isEmpty();
            cluster.stop(3);
            cluster.start(3);

            eventually("it has read them from its log", () -> sizes(cluster.node(3)).equals(sizes));
            assertThat(cluster.members())
                    .allSatisfy(member -> assertThat(cluster.node(member).halts()).isEmpty());
        }
    }

    private static List<Integer> sizes(Cluster.Node node) {
        return node.state().lines().stream().map(String::length).toList();
    }
}
