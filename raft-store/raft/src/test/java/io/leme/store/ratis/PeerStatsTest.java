package io.leme.store.ratis;

import static io.leme.store.ratis.Cluster.eventually;
import static io.leme.store.ratis.Cluster.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.Histogram;
import io.leme.store.consensus.PeerCounters;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What members say of their peers.
@Tag("cluster")
class PeerStatsTest {
    private static final String LINE = "x".repeat(10_000);

    private final long began = System.nanoTime();
    @TempDir Path directory;
    @AutoClose private Cluster cluster;
    private Cluster.Node leader;
    private Cluster.Node follower;

    @BeforeEach
    void start() {
        cluster = Cluster.start(directory, 3);
        leader = cluster.leader();
        follower = cluster.node(cluster.others(leader.member()).getFirst());
    }

    /// One test, as a cluster takes its time to start.
    @Test
    void membersCountWhatGoesBetweenThemAndWhoIsHeard() {
        get(leader.submit(LINE));
        eventually("the leader sent it", () -> toFollower().sentBytes() > LINE.length());
        eventually("it arrived", () -> toLeader().receivedBytes() > LINE.length());
        eventually("its answer was sent", () -> toLeader().sentBytes() > 0);
        eventually("its answer arrived", () -> toFollower().receivedBytes() > 0);

        get(follower.submit(LINE));
        eventually("the follower forwarded one", () -> toLeader().sentBytes() > LINE.length());
        eventually("it came", () -> toFollower().receivedBytes() > LINE.length());

        eventually("a heartbeat was answered", () -> count(toFollower().roundTrips()) > 0);
        Histogram seconds = toFollower().roundTrips();
        double age = (System.nanoTime() - began) / 1e9;
        assertThat(seconds.sum())
                .as("none took longer than there has been a cluster")
                .isPositive()
                .isLessThan(age * count(seconds));

        eventually("each is active", () -> toFollower().isActive() && toLeader().isActive());
        cluster.stop(follower.member());
        cluster.passTimeUnder(leader, "it is missed", () -> toFollower().disconnections() > 0);
        eventually("sending fails", () -> toFollower().sentFailures() > 0);
        eventually("heartbeats too", () -> leader.log().peerStats().failedHeartbeats() > 0);
        assertThat(toFollower().isActive()).isFalse();
    }

    private static long count(Histogram values) {
        long count = 0;
        for (int bucket = 0; bucket <= values.buckets(); bucket++) {
            count += values.count(bucket);
        }
        return count;
    }

    private PeerCounters toFollower() {
        return between(leader, follower);
    }

    private PeerCounters toLeader() {
        return between(follower, leader);
    }

    private static PeerCounters between(Cluster.Node one, Cluster.Node other) {
        return one.log().peerStats().peers().get((long) other.member());
    }
}
