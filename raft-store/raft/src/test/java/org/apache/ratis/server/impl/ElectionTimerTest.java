package org.apache.ratis.server.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.ratis.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.server.impl.FollowerState.UpdateType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Timers of a member whose own timer goes on, with a clock that the test moves.
@Tag("cluster")
class ElectionTimerTest {
    @TempDir Path directory;

    @Test
    void onlyItsClockTellsWhetherTheLeaderIsSilent() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            RaftServerImpl server = (RaftServerImpl) cluster.follower().division();
            ManualTicker clock = new ManualTicker();
            ElectionTimer timer =
                    new ElectionTimer(server, "test", clock::nanos, () -> {}, () -> true);
            Duration timeout = Duration.ofMillis(server.properties().minRpcTimeoutMs());

            clock.advance(timeout.minusMillis(1));
            assertThat(timer.isCurrentLeaderValid()).isTrue();
            timer.updateLastRpcTime(UpdateType.APPEND_START);
            clock.advance(timeout.minusMillis(1));
            assertThat(timer.isCurrentLeaderValid()).isTrue();
            clock.advance(Duration.ofMillis(1));
            assertThat(timer.isCurrentLeaderValid()).isFalse();
        }
    }

    @Test
    void repeatedPreVotesOfAFormerLeaderDoNotKeepItValid() {
        try (Cluster cluster = Cluster.start(directory, 2)) {
            RaftServerImpl server = (RaftServerImpl) cluster.follower().division();
            ManualTicker clock = new ManualTicker();
            ElectionTimer timer =
                    new ElectionTimer(server, "test", clock::nanos, () -> {}, () -> true);
            Duration timeout = Duration.ofMillis(server.properties().minRpcTimeoutMs());

            for (int i = 0; i < 10; i++) {
                timer.updateLastRpcTime(UpdateType.REQUEST_VOTE);
                clock.advance(timeout.dividedBy(2));
            }
            assertThat(timer.isCurrentLeaderValid()).isFalse();

            timer.updateLastRpcTime(UpdateType.APPEND_START);
            clock.advance(timeout.multipliedBy(5));
            timer.updateLastRpcTime(UpdateType.REQUEST_VOTE);
            assertThat(timer.isCurrentLeaderValid()).as("a first candidate gets time").isTrue();
        }
    }

    @Test
    void aMemberThatMayNotStandStaysAFollower() {
        try (Cluster cluster = Cluster.start(directory, 2)) {
            RaftServerImpl server = (RaftServerImpl) cluster.follower().division();
            Cluster.eventually("it follows", () -> server.getInfo().getLeaderId() != null);
            ManualTicker clock = new ManualTicker();
            AtomicInteger asked = new AtomicInteger();
            ElectionTimer timer =
                    new ElectionTimer(
                            server,
                            "test",
                            clock::nanos,
                            () -> {},
                            () -> asked.incrementAndGet() < 0);
            clock.advance(Duration.ofMinutes(1));

            timer.start();

            Cluster.eventually("the timer has been due twice", () -> asked.get() >= 2);
            var _ = timer.stopRunning();
            assertThat(server.getInfo().isFollower()).isTrue();
        }
    }

    @Test
    void aTimerThatIsStoppedEndsWithoutTheLockOfTheServer() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            RaftServerImpl server = (RaftServerImpl) cluster.follower().division();
            ManualTicker clock = new ManualTicker();
            ElectionTimer timer =
                    new ElectionTimer(server, "test", clock::nanos, () -> {}, () -> true);
            timer.start();
            synchronized (server) {
                assertThat(timer.stopRunning().orTimeout(1, TimeUnit.MINUTES).join()).isNull();
            }
        }
    }

    @Test
    void aFollowerWhoseLeaderHasDisconnectedVotesForOthersAndStandsEarly() {
        try (Cluster cluster = Cluster.start(directory, 3)) {
            RaftServerImpl server = (RaftServerImpl) cluster.follower().division();
            Cluster.eventually("it follows", () -> server.getInfo().getLeaderId() != null);
            ManualTicker clock = new ManualTicker();
            AtomicInteger asked = new AtomicInteger();
            ElectionTimer timer =
                    new ElectionTimer(
                            server,
                            "test",
                            clock::nanos,
                            () -> {},
                            () -> asked.incrementAndGet() < 0);
            timer.start();

            timer.leaderDisconnected(Duration.ofSeconds(1));
            assertThat(timer.isCurrentLeaderValid()).isFalse();
            timer.updateLastRpcTime(UpdateType.APPEND_START);
            assertThat(timer.isCurrentLeaderValid()).as("it has connected again").isTrue();
            timer.leaderDisconnected(Duration.ofSeconds(1));
            clock.advance(Duration.ofMillis(310));

            Cluster.eventually("the timer is due", () -> asked.get() > 0);
            var _ = timer.stopRunning();
        }
    }
}
