package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.ratis.config.RatisSettings.Timing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members with peers whose heartbeats and checks [IdlePace] delays.
@Tag("cluster")
class IdleClusterTest {
    @TempDir Path directory;

    @Test
    void heartbeatsGoOnAndALostLeaderIsReplaced() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            Cluster.Node first = cluster.leader();
            int follower = cluster.follower().member();
            awaitIdle(cluster);

            long before = answeredHeartbeats(first, follower);
            eventually("heartbeats go on", () -> answeredHeartbeats(first, follower) > before + 3);
            cluster.isolate(first.member());
            cluster.passTimeUntil("the leader steps down", () -> !first.leads());

            assertThat(first.log().pace().isIdle()).isFalse();
            var _ = get(cluster.leader().submit("after"));
            assertThat(cluster.leader().state().lines()).contains("after");
        }
    }

    /// A busy machine may delay any heartbeat, so the test waits for some in a row that are not
    /// late.
    @Test
    void noHeartbeatIsSkippedIfTheIntervalIsAsLongAsTheIdlePeriod() {
        try (Cluster cluster = Cluster.startWithTiming(directory, 2, new Timing(200, 1_000))) {
            Cluster.Node leader = cluster.leader();
            int follower = cluster.follower().member();
            awaitIdle(cluster);

            eventually(
                    "five heartbeats within six intervals",
                    () -> {
                        long start = System.nanoTime();
                        long wanted = answeredHeartbeats(leader, follower) + 5;
                        eventually("five", () -> answeredHeartbeats(leader, follower) >= wanted);
                        return System.nanoTime() - start < Duration.ofMillis(6 * 200).toNanos();
                    });
        }
    }

    private static void awaitIdle(Cluster cluster) {
        for (int member : cluster.members()) {
            eventually("member " + member + " is idle", cluster.node(member).log().pace()::isIdle);
        }
    }

    private static long answeredHeartbeats(Cluster.Node leader, int follower) {
        var roundTrips = leader.log().peerStats().of(follower).roundTrips();
        return IntStream.range(0, roundTrips.buckets()).mapToLong(roundTrips::count).sum();
    }
}
