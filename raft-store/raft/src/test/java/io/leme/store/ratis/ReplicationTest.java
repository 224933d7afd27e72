package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.store.consensus.EntryLog.Outcome;
import io.leme.store.consensus.LeaderView;
import io.leme.store.ratis.config.RatisSettings.Retention;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.ratis.server.impl.Campaign;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AutoCloseableLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
class ReplicationTest {
    @TempDir Path directory;

    @Test
    void aSingleMemberAppliesWhatItIsGiven() {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            Cluster.Node only = cluster.leader();

            assertThat(get(only.submit("a"))).isEqualTo(new Outcome.Committed());
            get(only.log().readIndex().await());

            assertThat(only.state().lines()).containsExactly("a");
            assertThat(only.halts()).isEmpty();
        }
    }

    @Test
    void whoeverListensLateIsToldWhoLeads() {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            Cluster.Node only = cluster.leader();
            get(only.submit("a"));
            List<Long> told = new CopyOnWriteArrayList<>();

            only.log()
                    .leadership()
                    .addListener(
                            new LeaderView.Listener() {
                                @Override
                                public void elected(long term) {
                                    told.add(term);
                                }
                            });

            eventually("elected", () -> told.equals(List.of(1L)));
        }
    }

    @Test
    void nothingIsAnsweredBeforeASyncOfTheLog() {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            Cluster.Node only = cluster.leader();
            List<Long> syncNanos = new CopyOnWriteArrayList<>();
            only.log().onSync(syncNanos::add);

            int syncs = 0;
            for (int i = 0; i < 5; i++) {
                get(only.submit("line " + i));
                assertThat(syncNanos).hasSizeGreaterThan(syncs);
                syncs = syncNanos.size();
            }

            assertThat(List.copyOf(syncNanos)).anyMatch(nanos -> nanos > 0);
        }
    }

    @Test
    void aRecorderOfSyncsEndsWithItsMember() {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            List<Long> syncNanos = new CopyOnWriteArrayList<>();
            cluster.leader().log().onSync(syncNanos::add);
            cluster.stop(1);
            syncNanos.clear();

            cluster.start(1);
            get(cluster.leader().submit("a"));

            assertThat(syncNanos).isEmpty();
        }
    }

    /// Ratis notes who wants an answer when the entry is in the log already, and holds the server's
    /// lock until then. This test holds it for longer, so that the entry is applied meanwhile.
    @Test
    void anEntryThatIsAppliedBeforeItsCallerIsNotedIsAnsweredAfterThat() throws Exception {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            Cluster.Node only = cluster.leader();
            CompletableFuture<Outcome> answer;
            synchronized (only.log().division()) {
                answer = only.submit("a");
                eventually("applied", () -> only.state().lines().equals(List.of("a")));

                assertThatThrownBy(() -> answer.get(200, TimeUnit.MILLISECONDS))
                        .isInstanceOf(TimeoutException.class);
            }

            assertThat(get(answer)).isEqualTo(new Outcome.Committed());
        }
    }

    /// An entry that is read from disk is another object.
    @Test
    @SuppressWarnings("ReferenceEquality")
    void aSingleMemberDropsAFullSegmentFromMemory() throws Exception {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            Cluster.Node only = cluster.leader();
            RaftLog log = only.log().division().getRaftLog();
            get(only.submit("a"));
            long index = log.getLastCommittedIndex();
            Object cached = log.get(index);

            String large = "x".repeat(1 << 20);
            for (int i = 0; i < 2 + Retention.DEFAULT.segmentBytes() / large.length(); i++) {
                get(only.submit(large));
            }

            eventually("it is read from disk", () -> entryAt(log, index) != cached);
            assertThat(log.get(index)).isEqualTo(cached);
        }
    }

    private static Object entryAt(RaftLog log, long index) {
        try {
            return log.get(index);
        } catch (IOException unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    /// Ratis waits for the end of this thread with the log's lock in its hands, which the thread
    /// may be waiting for.
    @Test
    void theThreadThatShrinksTheLogsCacheEndsBeforeTheLogIsLocked() {
        try (Cluster cluster = Cluster.start(directory, 1)) {
            RaftLogBase log = (RaftLogBase) cluster.leader().log().division().getRaftLog();
            CompletableFuture<Void> closed;
            try (AutoCloseableLock _ = log.writeLock()) {
                closed = CompletableFuture.runAsync(() -> cluster.stop(1));

                eventually("it has ended", () -> threads("1@.*cacheEviction.*").isEmpty());
            }
            get(closed);
        }
    }

    private static List<String> threads(String name) {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(each -> each.matches(name))
                .toList();
    }

    @Test
    void everyMemberAppliesWhatAnyIsGivenAndAFollowerReadsItsOwnWrite() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node follower = cluster.follower();
            assertThat(get(cluster.leader().submit("a"))).isEqualTo(new Outcome.Committed());
            assertThat(get(follower.submit("b"))).isEqualTo(new Outcome.Committed());
            get(follower.log().readIndex().await());
            assertThat(follower.state().lines()).containsExactly("a", "b");

            for (int member : cluster.members()) {
                eventually(
                        "applied by " + member,
                        () -> cluster.node(member).state().lines().equals(List.of("a", "b")));
            }
        }
    }

    @Test
    void whatWasCommittedIsThereAfterAllMembersRestart() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            for (int i = 0; i < 20; i++) {
                assertThat(get(cluster.leader().submit("line " + i)))
                        .isEqualTo(new Outcome.Committed());
            }
            Campaign.resign(cluster.leader().division());
            cluster.members().forEach(cluster::stop);
            cluster.members().forEach(cluster::start);

            Cluster.Node anyone = cluster.follower();
            get(anyone.log().readIndex().await());
            assertThat(anyone.state().lines()).hasSize(20).startsWith("line 0").endsWith("line 19");
        }
    }

    @Test
    void aKilledMemberAppliesWhatItHadAppliedWithoutALeader() throws IOException {
        try (Cluster cluster = Cluster.start(directory.resolve("living"), 2)) {
            get(cluster.leader().submit("a"));
            get(cluster.node(2).log().readIndex().await());
            Cluster.copy(directory.resolve("living"), directory.resolve("killed"));
        }

        try (Cluster cluster = Cluster.unstarted(directory.resolve("killed"), 2)) {
            cluster.start(2);
            get(cluster.node(2).log().replayed());
            assertThat(cluster.node(2).state().lines()).containsExactly("a");
        }
    }

    @Test
    void aMemberStartsFromWhatIsOnDiskWhenItIsKilled() throws IOException {
        try (Cluster cluster = Cluster.start(directory.resolve("living"), 1)) {
            for (String line : List.of("a", "b", "c")) {
                get(cluster.leader().submit(line));
            }
            // What a killed process leaves behind: the files as they are while it runs.
            Cluster.copy(directory.resolve("living"), directory.resolve("killed"));
        }

        try (Cluster cluster = Cluster.start(directory.resolve("killed"), 1)) {
            Cluster.Node only = cluster.leader();
            get(only.log().readIndex().await());
            assertThat(only.state().lines()).containsExactly("a", "b", "c");
        }
    }

    @Test
    void theOthersGoOnWithoutTheLeader() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node first = cluster.leader();
            get(first.submit("a"));
            cluster.stop(first.member());

            Cluster.Node second = cluster.leaderAmong(cluster.others(first.member()));
            assertThat(get(second.submit("b"))).isEqualTo(new Outcome.Committed());

            cluster.start(first.member());
            eventually(
                    "the first leader catches up",
                    () -> cluster.node(first.member()).state().lines().equals(List.of("a", "b")));
        }
    }
}
