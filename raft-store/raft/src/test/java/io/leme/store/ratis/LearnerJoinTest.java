package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.Membership.Peer;
import io.leme.store.ratis.Cluster.Node;
import io.leme.store.ratis.config.PeerIds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// When a learner, the third member, is told that it is taken in, and that nobody waits for it.
@Tag("cluster")
class LearnerJoinTest {
    private static final Duration PATIENT = Duration.ofMinutes(2);

    @TempDir Path directory;

    @Test
    void aLaterLeaderTellsALearnerOnlyOnceItHasAVote() {
        try (Cluster cluster = aClusterWithALearner()) {
            Node first = cluster.leader();
            int next = first.member() == 1 ? 2 : 1;
            get(first.log().leadership().transferTo(next, PATIENT));
            Node later = cluster.leaderAmong(List.of(next));
            submit(cluster, later, "to a learner");
            assertThat(hasJoined(cluster.node(3))).isFalse();

            promote(cluster, later);

            eventually("it is told", () -> hasJoined(cluster.node(3)));
            submit(cluster, later, "to a voter");
            assertThat(cluster.node(3).halts()).isEmpty();
        }
    }

    /// Its timer would be in the way when it gets its vote.
    @Test
    void aLearnerThatStartsAgainHasNoTimerForElections() {
        try (Cluster cluster = aClusterWithALearner()) {
            cluster.stop(3);
            cluster.start(3);
            assertThat(hasJoined(cluster.node(3))).isTrue();
            eventually("its timer has ended", () -> timersOf(3) == 0);

            promote(cluster, cluster.leader());

            eventually("it has a timer", () -> timersOf(3) == 1);
            submit(cluster, cluster.leader(), "to a voter");
        }
    }

    /// Ratis would wait for the learner, and then never send it anything again.
    @Test
    void anotherMemberIsTakenInWhileALearnerIsDown() {
        try (Cluster cluster = aClusterWithALearner(4)) {
            Node leader = cluster.leader();
            cluster.stop(3);
            List<Peer> peers = new ArrayList<>(peers(cluster, leader, true));
            peers.add(cluster.peer(leader.member(), 4, false));

            get(leader.log().membership().change(peers));

            cluster.start(3);
            submit(cluster, leader, "to a learner");
        }
    }

    @Test
    void aLearnerForgetsASilentLeader() {
        try (Cluster cluster = aClusterWithALearner()) {
            cluster.isolate(3);

            cluster.passTimeUntil(
                    "it has no leader",
                    () -> cluster.node(3).log().leadership().leader().isEmpty());
        }
    }

    @Test
    void aLearnerThatDiesWhileItIsTakenInCatchesUpLater() {
        try (Cluster cluster = Cluster.startWithNewcomers(directory, 2, 3)) {
            Node leader = cluster.leader();
            cluster.stop(3);

            var change = leader.log().membership().change(peers(cluster, leader, true));
            eventually(
                    "the change ends",
                    () -> {
                        leader.log().membership().skipStalledCatchUp(_ -> false);
                        return change.isDone();
                    });

            assertThat(change).isCompleted();
            cluster.start(3);
            submit(cluster, leader, "to a learner");
        }
    }

    private Cluster aClusterWithALearner() {
        return aClusterWithALearner(3);
    }

    /// @param size with those who wait to be taken in
    private Cluster aClusterWithALearner(int size) {
        Cluster cluster = Cluster.startWithNewcomers(directory, 2, size);
        Node leader = cluster.leader();
        get(leader.log().membership().change(peers(cluster, leader, true)));
        submit(cluster, leader, "before");
        eventually(
                "the learner knows its part",
                () ->
                        cluster.node(3).log().membership().current().stream()
                                .anyMatch(Peer::learner));
        return cluster;
    }

    private static void promote(Cluster cluster, Node leader) {
        get(leader.log().membership().change(peers(cluster, leader, false)));
    }

    /// The first three.
    private static List<Peer> peers(Cluster cluster, Node leader, boolean learns) {
        return IntStream.rangeClosed(1, 3)
                .mapToObj(member -> cluster.peer(leader.member(), member, learns && member == 3))
                .toList();
    }

    /// An entry that comes to the third member from this leader.
    private static void submit(Cluster cluster, Node leader, String line) {
        assertThat(get(leader.submit(line))).isEqualTo(new Outcome.Committed());
        eventually(line, () -> cluster.node(3).state().lines().contains(line));
    }

    /// Threads of a member that wait until it is time to stand for election.
    private static long timersOf(int member) {
        String name = PeerIds.peer(member) + "@";
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(thread -> thread.startsWith(name) && thread.endsWith("-FollowerState"))
                .count();
    }

    /// Whether a leader has told the member that it has joined: unless it is a learner, it stands
    /// for election when there is no leader.
    private static boolean hasJoined(Node node) {
        return node.log().division().getInfo().getLifeCycleState() == LifeCycle.State.RUNNING;
    }
}
