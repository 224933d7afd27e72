package io.leme.store.ratis.leadership;

import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.error.StoreError;
import io.leme.store.error.StoreErrorException;
import io.leme.store.ratis.Cluster;
import io.leme.store.ratis.Cluster.Node;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A leader is asked to give its part to another member.
@Tag("cluster")
class LeadershipTransferTest {
    private static final Duration PATIENT = Duration.ofMinutes(2);
    private static final Duration ENDLESS = Duration.ofDays(1);

    @TempDir Path directory;

    /// It refuses at first: it learns of its vote later than the leader that gave it.
    @Test
    void aMemberThatWasJustPromotedTakesTheLeadership() {
        try (Cluster cluster = Cluster.startWithNewcomers(directory, 1, 2)) {
            Node leader = cluster.leader();
            var membership = leader.log().membership();
            get(membership.change(List.of(cluster.peer(1, 1, false), cluster.peer(1, 2, true))));
            get(membership.change(List.of(cluster.peer(1, 1, false), cluster.peer(1, 2, false))));
            get(leader.log().leadership().transferTo(2, PATIENT));
            assertThat(get(cluster.leaderAmong(List.of(2)).submit("led by the second")))
                    .isEqualTo(new Outcome.Committed());
        }
    }

    @Test
    void theSuccessorIsOneThatIsHeard() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            int silent = cluster.follower().member();
            cluster.stop(silent);
            Node leader = cluster.leaderAmong(cluster.others(silent));
            var leadership = leader.log().leadership();
            cluster.passTimeUnder(
                    leader,
                    "the other one is next",
                    () ->
                            leadership.successor(id -> id == silent).isEmpty()
                                    && leadership.successor(id -> id != silent).isPresent());
        }
    }

    @Test
    void whoIsNotHeardIsGivenUpSoonAndTheLeaderStays() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            int silent = cluster.follower().member();
            cluster.stop(silent);
            Node leader = cluster.leaderAmong(cluster.others(silent));
            var given = leader.log().leadership().transferTo(silent, ENDLESS);
            cluster.passTimeUnder(leader, "it is given up", given::isDone);
            assertThatThrownBy(() -> get(given))
                    .cause()
                    .isInstanceOfSatisfying(
                            StoreErrorException.class,
                            refused ->
                                    assertThat(refused.error())
                                            .isEqualTo(StoreError.TRANSFER_TIMEOUT));
            Cluster.eventually(
                    "it takes entries again",
                    () -> get(leader.submit("led on")).equals(new Outcome.Committed()));
        }
    }
}
