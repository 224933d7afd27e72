package io.leme.store.conformance.fault;

import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.SharedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The leadership goes round while clients write. A transfer that an entry overtakes fails: the
/// successor lacks that entry, and nobody votes for it.
@Tag("process")
@Tag("cluster")
class MoveLeaderTest {
    private static final int MOVES = 60;
    private static final int WRITES_BETWEEN = 20;

    @Test
    void everyCallSucceedsUnderWrites() {
        Cluster cluster = SharedCluster.of(Program.subject());
        try (var writers = new Writers(cluster.members())) {
            for (int move = 0; move < MOVES; move++) {
                writers.awaitWrites(WRITES_BETWEEN);
                Members.moveLeader(cluster);
            }
        }
        Members.assertSame(cluster.members());
    }
}
