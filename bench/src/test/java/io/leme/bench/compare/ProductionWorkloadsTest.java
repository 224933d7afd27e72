package io.leme.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.Sample;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("cluster")
class ProductionWorkloadsTest {
    /// With etcd, because six starts of a JVM take too long, and the workload is the same.
    @Test
    void oneClusterServesADelayedOpenLoopAndARollingRestart(@TempDir Path directory)
            throws IOException, InterruptedException {
        Scenario open = Scenario.parse("open:40:10:3000");
        Scenario restart = Scenario.parse("rolling-restart:2:10:3000");
        ServerProgram etcd =
                ServerProgram.etcd("etcd", "etcd")
                        .with("--heartbeat-interval=50")
                        .with("--election-timeout=500");
        Programs.require("etcd");
        try (ClusterUnderTest tested =
                ClusterUnderTest.start(etcd, 3, Network.PROXIED, directory)) {
            List<Long> processes = tested.cluster().processIds();

            Sample delayed = runUntilEvents(tested, open);
            Sample restarted = run(tested, restart, 1);

            assertThat(delayed.measurement().firstFailure()).isEmpty();
            assertThat(delayed.figures().get(Figure.P50)).isGreaterThanOrEqualTo(40);
            assertThat(delayed.figures().get(Figure.EVENT_P50)).isGreaterThanOrEqualTo(20);
            assertThat(tested.cluster().processIds()).doesNotContainAnyElementsOf(processes);
            assertThat(restarted.measurement().operations()).isPositive();
            assertThat(restarted.figures()).containsKeys(Figure.P99, Figure.FAILED_PUTS);
        }
    }

    /// Measures again for longer if a loaded machine had no write or event.
    private static Sample runUntilEvents(ClusterUnderTest tested, Scenario scenario)
            throws IOException, InterruptedException {
        for (long millis = 400; ; millis *= 2) {
            Sample result = run(tested, scenario, millis);
            boolean measured =
                    result.measurement().operations() > 0
                            && result.figures().containsKey(Figure.EVENT_P50);
            if (measured || millis > 20_000) {
                return result;
            }
        }
    }

    private static Sample run(ClusterUnderTest tested, Scenario scenario, long millis)
            throws IOException, InterruptedException {
        Phases phases = new Phases(Duration.ZERO, Duration.ofMillis(millis));
        return Workloads.prepare(scenario, tested, tested.closer(), text -> {})
                .on(tested, scenario.pace(), phases, List.of())
                .sample("", 1, Optional.empty());
    }
}
