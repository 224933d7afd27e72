package io.leme.store.conformance.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.conformance.process.Cluster;
import io.leme.store.conformance.process.ClusterPlan;
import io.leme.store.conformance.process.Member;
import io.leme.store.conformance.process.Program;
import io.leme.store.conformance.process.SharedCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Members that were away, or come back with nothing.
@Tag("process")
class CatchUpTest {
    private static final int WRITES_WHILE_AWAY = 3_000;
    private static final Duration BOUND = Duration.ofMinutes(2);

    @Test
    void aMemberThatWasAwayCatchesUpWhileWritesGoOn() {
        Cluster cluster = SharedCluster.of(Program.subject());
        long base = StoreHistory.revision(cluster.member(0));
        Member away = cluster.others(cluster.awaitLeader()).getFirst();
        away.kill();
        try (var clients = Clients.start(cluster.others(away), 8, 1, 1)) {
            clients.awaitWrites(WRITES_WHILE_AWAY);
            clients.startUnderLoad(List.of(away));
            var operations = clients.stop();

            StoreHistory.read(away, base).verify(operations);
        }
        Members.assertSame(cluster.members());
    }

    /// It does not begin as if it were new, but joins if it is told to.
    @Test
    void aMemberThatLostItsDirectoryIsFilledAgainAndCountsInTheQuorum() {
        try (var cluster = Cluster.start(ClusterPlan.of(Program.subject(), 3), "emptied")) {
            Member emptied = cluster.others(cluster.awaitLeader()).getFirst();
            try (var clients = Clients.start(cluster.others(emptied), 8, 0, 1)) {
                clients.awaitWrites(WRITES_WHILE_AWAY / 2);
            }
            emptied.kill();
            Cluster.remove(emptied.settings().directory());
            emptied.start();
            assertThat(emptied.awaitEnd(BOUND)).isNotZero();
            assertThat(emptied.logTail()).contains("has already been bootstrapped");

            var joining = emptied.settings().withFlags(List.of("--initial-cluster-state=existing"));
            try (Member filled = new Member(Program.subject(), joining)) {
                filled.start();
                filled.awaitReady();
                Members.assertSame(cluster.members());

                cluster.others(emptied).getFirst().kill();
                cluster.awaitLeaderAmong(List.of(filled, cluster.others(emptied).getLast()));
                Puts.put(filled, "quorum", "of two", BOUND).orFail();
            }
        }
    }
}
