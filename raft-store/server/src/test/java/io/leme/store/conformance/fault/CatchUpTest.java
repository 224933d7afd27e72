package io.leme.store.conformance.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.file.DurableFiles;
import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A member that comes back with nothing.
@Tag("process")
@Tag("cluster")
class CatchUpTest {
    private static final int WRITES = 500;
    private static final Duration BOUND = Duration.ofMinutes(2);

    /// It does not begin as if it were new, but joins if it is told to.
    @Test
    void aMemberThatLostItsDirectoryIsFilledAgainAndCountsInTheQuorum() {
        try (var cluster =
                Cluster.start(ClusterPlan.of(Program.subject(), 3).withShortTimers(), "emptied")) {
            Member emptied = cluster.others(cluster.awaitLeader()).getFirst();
            try (var writers = new Writers(cluster.others(emptied))) {
                writers.awaitWrites(WRITES);
            }
            emptied.kill();
            DurableFiles.deleteTree(emptied.directory());
            emptied.start();
            assertThat(emptied.awaitEnd(BOUND)).isNotZero();
            assertThat(emptied.logTail()).contains("has already been bootstrapped");

            emptied.startWith("--initial-cluster-state=existing");
            emptied.awaitReady();
            Members.assertSame(cluster.members());

            cluster.others(emptied).getFirst().kill();
            cluster.awaitLeader();
            Puts.put(emptied, "quorum", "of two");
        }
    }
}
