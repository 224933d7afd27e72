package org.apache.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.Cluster;
import io.leme.store.ratis.config.RatisSettings.Retention;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
final class EntryCacheTest {
    private static final int ENTRIES = 150;

    @TempDir private Path directory;

    @Test
    void aFollowerThatWasAwayGetsDroppedEntriesFromClosedAndOpenSegments() {
        var retention = new Retention(10_000, 2_000, 400_000);
        try (Cluster cluster = Cluster.start(directory, 3, retention, Optional.empty())) {
            Cluster.Node leader = cluster.leader();
            cluster.stop(3);
            // The first ones fill a segment, and the next segment holds all others.
            for (int i = 0; i < ENTRIES; i++) {
                Cluster.get(leader.submit(i + "x".repeat(i < 4 ? 99_000 : 2_000)));
            }
            assertThat(segmentOf(leader, 1).isOpen()).isFalse();
            assertThat(segmentOf(leader, 20).isOpen()).isTrue();
            assertThat(isCached(leader, 20)).isFalse();

            cluster.start(3);

            Cluster.eventually(
                    "caught up",
                    () -> cluster.node(3).state().lines().equals(leader.state().lines()));
            assertThat(isCached(leader, 1) || isCached(leader, 20)).as("loaded again").isFalse();
            assertThat(isCached(cluster.node(3), 100)).isFalse();
            assertThat(leader.halts()).isEmpty();
        }
    }

    private static LogSegment segmentOf(Cluster.Node member, long index) {
        return ((SegmentedRaftLog) member.division().getRaftLog())
                .getRaftLogCache()
                .getSegment(index);
    }

    private static boolean isCached(Cluster.Node member, long index) {
        return EntryCache.contains(member.division().getRaftLog(), index);
    }
}
