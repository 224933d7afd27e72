package io.leme.bench.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.bench.cost.ThreadTimes.NamedTime;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SerialCostsTest {
    @Test
    void theBusiestThreadOfAnyMemberBoundsTheRate() {
        var before = new ThreadTimes(Map.of("1", new NamedTime("sweep", 900_000)));
        var after =
                new ThreadTimes(
                        Map.of(
                                "1",
                                new NamedTime("sweep", 930_000),
                                "2",
                                new NamedTime("sweep", 40_000),
                                "3",
                                new NamedTime("a@group-1-State", 50_000),
                                "5",
                                new NamedTime("sweep-worker", 5000),
                                "6",
                                new NamedTime("sweep-worker", 2000),
                                "4",
                                new NamedTime("client-loop-1", 80_000)));
        ThreadTimes members =
                after.since(before)
                        .namedAsIn("\"a@group-1-StateMachineUpdater\" #9 [3] nid=3 runnable");

        assertThat(new SerialCosts("load", 10, members, new ThreadTimes(Map.of())).cells())
                .containsEntry("sweep", "4.50")
                .containsEntry("gateway's connection, in the store", "-")
                .containsEntry("narrowest", "apply")
                .containsEntry("  allows, puts/s", "200,000");
    }

    @Test
    void theThreadsThatServeAWatchInTurnAddUp() {
        var gateway =
                new ThreadTimes(
                        Map.of(
                                "1",
                                new NamedTime("leme-client-listeners-1", 1000),
                                "2",
                                new NamedTime("leme-client-listeners-2", 2000)));

        assertThat(new SerialCosts("load", 1, new ThreadTimes(Map.of()), gateway).micros())
                .isEqualTo(Map.of(SerialThread.GATEWAY_FEED, 3.0));
    }

    @Test
    @Tag("process")
    @Tag("benchmark")
    @EnabledOnOs(OS.LINUX)
    void findsEverySerialThreadInRunningServers(@TempDir Path root) throws Exception {
        var plan = new SerialRun.Plan(Duration.ZERO, Duration.ZERO, 100, ShortLivedJvm.options());

        var micros = SerialRun.measure(plan, root, _ -> {}).getLast().micros();

        assertThat(micros).containsOnlyKeys(SerialThread.values());
        assertThat(micros.get(SerialThread.SWEEP)).isPositive();
        assertThat(micros.get(SerialThread.GATEWAY_CONNECTION)).isPositive();
    }
}
