package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.consensus.LogPosition;
import io.leme.store.ratis.Cluster.Node;
import io.leme.store.ratis.config.RatisSettings.Retention;
import io.leme.store.ratis.fixture.LinesState;
import io.leme.store.ratis.gaps.Entries;
import io.leme.store.ratis.log.AppliedMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member that returns catches up, and fetches a copy of the state only if it has to.
@Tag("cluster")
class ReturningMemberTest {
    /// The entries of the leader's log in the prepared histories.
    private static final int FIRST = 10;

    private static final int LAST = 16;

    /// The last entry of a deposed leader's log that ends after every checkpoint.
    private static final int FAR_AHEAD = 300;

    @TempDir Path directory;

    /// The files of a member. The entries before `termStart` are of term 1, the others of term 2.
    private record Disk(int first, int last, int durable, int applied, int termStart) {
        LogPosition position(int index) {
            return new LogPosition(index < termStart ? 1 : 2, index);
        }

        /// Where an index lies among the positions that matter to this leader.
        List<Integer> orderOf(int index) {
            return IntStream.of(first - 1, first, durable, termStart)
                    .mapToObj(position -> Integer.compare(index, position))
                    .toList();
        }
    }

    @Test
    void everyOrderOfPositionsCatchesUp() throws Exception {
        Map<Object, Callable<Disk>> leaders = new LinkedHashMap<>();
        for (int durable : List.of(FIRST - 1, FIRST, FIRST + 3)) {
            for (int termStart : List.of(FIRST - 2, FIRST, FIRST + 2, FIRST + 3, FIRST + 5)) {
                var leader = new Disk(FIRST, LAST, durable, durable, termStart);
                leaders.putIfAbsent(
                        List.of(durable, leader.orderOf(termStart)), () -> rejoinAll(leader));
            }
        }
        try (var threads = Executors.newFixedThreadPool(4)) {
            for (var result : threads.invokeAll(leaders.values())) {
                result.get();
            }
        }
    }

    /// One follower for each order of its last entry and its durable state.
    private static Collection<Disk> followersOf(Disk leader) {
        Map<Object, Disk> orders = new LinkedHashMap<>();
        int termStart = leader.termStart;
        for (int last = FIRST - 3; last <= LAST; last++) {
            for (int durable = FIRST - 4; durable <= last; durable++) {
                orders.putIfAbsent(
                        List.of(leader.orderOf(last), leader.orderOf(durable)),
                        new Disk(0, last, durable, last, termStart));
            }
            orders.putIfAbsent(
                    List.of("not applied", leader.orderOf(last)),
                    new Disk(0, last, 5, 5, termStart));
            if (last >= termStart) {
                orders.putIfAbsent(
                        List.of("conflicting", leader.orderOf(last)),
                        new Disk(0, last, 5, termStart - 1, last + 1));
            }
        }
        orders.put("far ahead", new Disk(0, FAR_AHEAD, 5, termStart - 1, FAR_AHEAD + 1));
        return orders.values();
    }

    private Disk rejoinAll(Disk leader) throws IOException {
        Path root = Files.createTempDirectory(directory, "cluster");
        try (Cluster cluster =
                Cluster.startWithId(root, 3, 100L * leader.durable + leader.termStart)) {
            changeLeader(cluster);
            eventually("all are in term 2", () -> cluster.node(3).state().applied().term() >= 2);
            cluster.members().forEach(cluster::isolate);
            cluster.members().forEach(cluster::stop);
            cluster.members().forEach(cluster::reconnect);
            Path home = cluster.directory(3).getParent();
            Cluster.copy(home, root.resolve("template"));
            for (int member : List.of(1, 2)) {
                prepare(cluster, member, leader);
                cluster.start(member);
            }
            for (Disk follower : followersOf(leader)) {
                cluster.wipe(3);
                Cluster.copy(root.resolve("template"), home);
                prepare(cluster, 3, follower);
                rejoin(cluster, leader, follower);
            }
        }
        return leader;
    }

    private static void rejoin(Cluster cluster, Disk leader, Disk follower) {
        cluster.isolate(3);
        // A new leader knows nothing of the last follower.
        changeLeader(cluster);
        cluster.start(3);
        cluster.reconnect(3);
        String name = follower + " under " + leader;
        assertFollows(name, cluster, 3);
        boolean hasFirst =
                follower.last >= FIRST && follower.position(FIRST).equals(leader.position(FIRST));
        if (hasFirst || follower.applied >= FIRST - 1) {
            assertThat(copies(cluster.node(3))).as("copies of %s", name).isZero();
        }
        cluster.stop(3);
    }

    @Test
    void killedLeaderThatNeedsTheFirstEntryOfTheNextTermNeedsNoCopy() {
        var retention = new Retention(10, 0, 1 << 20);
        try (Cluster cluster = Cluster.start(directory, 3, retention, Optional.empty())) {
            write(cluster, 14, "before");
            long next = cluster.node(1).division().getRaftLog().getNextIndex();
            cluster.isolate(1);
            cluster.stop(1);
            eventually(
                    "the log begins with the next term",
                    () -> {
                        write(cluster, 1, "after");
                        return cluster.leader().division().getRaftLog().getStartIndex() == next;
                    });

            cluster.start(1);
            cluster.reconnect(1);

            assertFollows("the former leader", cluster, 1);
            assertThat(copies(cluster.node(1))).isZero();
        }
    }

    @Test
    void entryThatTheLeaderCannotReadIsSkippedByACopy() throws IOException {
        var retention = new Retention(10_000, 10_000, 16 << 10);
        try (Cluster cluster = Cluster.start(directory, 3, retention, Optional.empty())) {
            assertFollows("member 3", cluster, 3);
            cluster.stop(3);
            // More than the leader keeps in memory.
            write(cluster, 150, "x".repeat(2000));
            try (var files = Files.newDirectoryStream(cluster.settings(1).segments(), "log_0-*")) {
                Path segment = files.iterator().next();
                byte[] bytes = Files.readAllBytes(segment);
                bytes[bytes.length - 1000] ^= 1;
                Files.write(segment, bytes);
            }

            cluster.start(3);

            assertFollows("member 3", cluster, 3);
            assertThat(copies(cluster.node(3))).isOne();
        }
    }

    /// The second round shows that the member also takes entries after a copy.
    private static void assertFollows(String name, Cluster cluster, int member) {
        Node node = cluster.node(member);
        for (int round = 0; round < 2; round++) {
            write(cluster, round, "next");
            LinesState leader = cluster.leader().state();
            eventually(name + " catches up", () -> node.state().applied().equals(leader.applied()));
            assertThat(node.state().lines()).as(name).isEqualTo(leader.lines());
        }
        assertThat(node.halts()).as(name).isEmpty();
    }

    private static void write(Cluster cluster, int count, String line) {
        for (int i = 0; i < count; i++) {
            get(cluster.leader().submit(line));
        }
    }

    private static void changeLeader(Cluster cluster) {
        Node leader = cluster.leader();
        get(leader.log().leadership().transferTo(3 - leader.member(), Duration.ofMinutes(2)));
    }

    private static long copies(Node node) {
        return node.log().peerStats().peers().values().stream()
                .mapToLong(peer -> peer.receivedSnapshots().successes())
                .sum();
    }

    private static void prepare(Cluster cluster, int member, Disk disk) throws IOException {
        Path segments = cluster.settings(member).segments();
        try (var files = Files.newDirectoryStream(segments, "log_*")) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        var segment = segments.resolve("log_inprogress_" + disk.first).toFile();
        var buffer = ByteBuffer.allocate(1 << 16);
        try (var log = new SegmentedRaftLogOutputStream(segment, false, 1 << 20, 1, buffer)) {
            for (int index = disk.first; index <= disk.last; index++) {
                log.write(Entries.write(disk.position(index).term(), index));
            }
        }
        Path lines = cluster.directory(member).resolveSibling("lines");
        Files.deleteIfExists(lines);
        var state = new LinesState(lines);
        for (int index = 0; index <= disk.durable; index++) {
            state.apply(disk.position(index), UTF_8.encode("line " + index));
        }
        state.flush();
        AppliedMarker.open(cluster.directory(member)).advance(disk.position(disk.applied));
    }
}
