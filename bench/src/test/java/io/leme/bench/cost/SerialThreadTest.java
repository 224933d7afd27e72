package io.leme.bench.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.bench.cost.ThreadTimes.NamedTime;
import io.leme.testbed.load.Phases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class SerialThreadTest {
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

        assertThat(SerialThread.column("load", 10, members, new ThreadTimes(Map.of())))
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

        assertThat(SerialThread.column("load", 1, new ThreadTimes(Map.of()), gateway))
                .containsEntry("gateway's watch of the store", "3.00");
    }

    @Test
    @Tag("process")
    @Tag("benchmark")
    @EnabledOnOs(OS.LINUX)
    void findsEverySerialThreadInRunningServers(@TempDir Path root) throws Exception {
        var once = Phases.of(Duration.ofNanos(1));

        var micros = SerialRun.measure(once, 100, ShortLivedJvm.options(), root).getLast();

        assertThat(micros).doesNotContainValue("-");
        assertThat(micros.get("sweep")).isNotEqualTo("0.00");
        assertThat(micros.get("gateway's connection, in the gateway")).isNotEqualTo("0.00");
    }
}
