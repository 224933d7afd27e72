package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.Health;
import io.leme.store.consensus.Health.Verdict;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A leader that is cut off from the others without being told.
@Tag("cluster")
class IsolationTest {
    @TempDir Path directory;

    @Test
    void anIsolatedLeaderAnswersNoRead() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node old = cluster.leader();
            get(old.submit("before"));
            get(old.log().readIndex().await());

            cluster.isolate(old.member());
            List<CompletableFuture<Boolean>> reads = new ArrayList<>();
            // It does not know yet.
            assertThat(old.leads()).isTrue();
            reads.add(seesAfter(old));
            Cluster.Node successor = cluster.leaderAmong(cluster.others(old.member()));
            assertThat(get(successor.submit("after"))).isEqualTo(new Outcome.Committed());
            // From here on a read that does not see "after" is stale.
            for (int i = 0; i < 50; i++) {
                reads.add(seesAfter(old));
            }
            cluster.passTimeUntil("the old leader gives up", () -> !old.leads());
            reads.add(seesAfter(old));
            // On a busy machine the first ones have timed out by now.
            assertThat(reads).noneMatch(read -> read.state() == Future.State.SUCCESS);
            assertThat(reads.getLast()).isNotDone();

            cluster.heal(old.member());
            cluster.leader();
            eventually("it follows again", () -> old.log().leadership().leader().isPresent());
            assertThat(get(seesAfter(old))).isTrue();
        }
    }

    @Test
    void anIsolatedLeaderUnderWritesAnswersNothingAndStepsDown() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node old = cluster.leader();
            get(old.submit("before"));

            cluster.isolate(old.member());
            Queue<CompletableFuture<Outcome>> writes = new ConcurrentLinkedQueue<>();
            try (ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor()) {
                // Often enough that Ratis never finds a quiet moment to ask whether it still leads.
                var _ =
                        client.scheduleAtFixedRate(
                                () -> writes.add(old.submit("lost " + writes.size())),
                                0,
                                100,
                                TimeUnit.MILLISECONDS);
                cluster.passTimeUntil("the old leader gives up", () -> !old.leads());
                client.shutdownNow();
            }
            Cluster.Node successor = cluster.leaderAmong(cluster.others(old.member()));
            assertThat(get(successor.submit("after"))).isEqualTo(new Outcome.Committed());
            CompletableFuture<Boolean> read = seesAfter(old);
            assertThat(read).isNotDone();
            assertThat(writes).noneMatch(IsolationTest::committed);

            cluster.reconnect(old.member());
            eventually(
                    "all members are equal",
                    () ->
                            cluster.members().stream()
                                            .map(member -> cluster.node(member).state().lines())
                                            .distinct()
                                            .count()
                                    == 1);
            assertThat(old.state().lines()).contains("before", "after");
            assertThat(old.halts()).isEmpty();
        }
    }

    @Test
    void aMemberWithoutAQuorumDoesNotStall() {
        try (Cluster cluster = Cluster.start(directory, 2)) {
            Cluster.Node node = cluster.leader();
            cluster.isolate(node.member());
            long next = node.division().getRaftLog().getNextIndex();
            var _ = node.submit("never committed");
            eventually(
                    "it is in the log", () -> node.division().getRaftLog().getNextIndex() > next);

            List<Verdict> verdicts = new CopyOnWriteArrayList<>();
            node.log().health().onVerdict(verdicts::add);
            cluster.passTimeUntil(
                    "nothing hangs after more rounds than a hang takes",
                    () -> verdicts.size() > 7 && verdicts.getLast().equals(Verdict.ALONE));
            cluster.heal(node.member());
        }
    }

    @Test
    void theLeaderHearsThatItsFollowersDoNotReachEachOther() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node leader = cluster.leader();
            Health health = leader.log().health();
            int one = cluster.others(leader.member()).getFirst();
            int other = cluster.others(leader.member()).getLast();
            var link =
                    new Health.Link(
                            cluster.node(one).log().leadership().self(),
                            cluster.node(other).log().leadership().self());

            cluster.relay(one, other).cut();
            cluster.passTimeUntil(
                    "it is reported", () -> health.brokenLinks().equals(Set.of(link)));

            cluster.relay(one, other).heal();
            cluster.relay(one, other).reset();
            cluster.passTimeUntil("it is withdrawn", () -> health.brokenLinks().isEmpty());
        }
    }

    private static boolean committed(CompletableFuture<Outcome> write) {
        return write.isDone() && write.join() instanceof Outcome.Committed;
    }

    private static CompletableFuture<Boolean> seesAfter(Cluster.Node node) {
        return node.log()
                .readIndex()
                .await()
                .thenApply(done -> node.state().lines().contains("after"));
    }
}
