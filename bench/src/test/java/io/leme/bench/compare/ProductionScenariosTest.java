package io.leme.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.load.Phases;
import io.leme.bench.report.Figure;
import io.leme.fixtures.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ProductionScenariosTest {
    @Test
    void theTextFormNamesRoundTripLoadAndSize() {
        assertThat(parse("open:0:100:30000", "closed:10:64", "rolling-restart"))
                .extracting(Scenario::title)
                .containsExactly(
                        "open, 3 members, round trip 0 ms, 100 a second, 30,000 bytes",
                        "closed, 3 members, round trip 10 ms, 64 in flight, 3,000 bytes",
                        "rolling-restart, 3 members, round trip 2 ms, 1000 a second, 3,000 bytes");
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "open:2:0", "read:-1:5", "closed:2:8:0", "open:2:8:2000000"})
    void invalidScenariosAreRejectedWithTheirForm(String text) {
        assertThatThrownBy(() -> parse(text)).hasMessageContaining("ROUND_TRIP_MS:LOAD");
    }

    @Test
    void adjacentScenariosShareClustersUntilMembersAreRestarted() {
        List<Scenario> scenarios =
                parse("open:2:1", "read:0:1", "rolling-restart", "open:0:1", "put:3:1", "put:3:2");

        assertThat(Comparison.groups(scenarios)).extracting(List::size).containsExactly(3, 1, 1, 1);
    }

    /// With etcd, because six starts of a JVM take too long, and the workload is the same.
    @Test
    @Tag("process")
    void oneClusterServesADelayedOpenLoopAndARollingRestart(@TempDir Path directory)
            throws IOException, InterruptedException {
        Scenario open = Scenario.parse("open:40:10:3000");
        Scenario restart = Scenario.parse("rolling-restart:2:10:3000");
        ServerProgram etcd =
                ServerProgram.etcd("etcd", "etcd")
                        .with("--heartbeat-interval=50")
                        .with("--election-timeout=500");
        Programs.require("etcd");
        try (ClusterUnderTest tested = ClusterUnderTest.start(etcd, open, directory, text -> {})) {
            List<Long> processes = tested.cluster().processIds();

            RunResult delayed = runUntilEvents(tested.preparedFor(open, text -> {}), open);
            RunResult restarted = run(tested.preparedFor(restart, text -> {}), restart, 1);

            assertThat(delayed.measurement().firstFailure()).isEmpty();
            assertThat(delayed.figures().get(Figure.P50)).isGreaterThanOrEqualTo(40);
            assertThat(delayed.figures().get(Figure.EVENT_P50)).isGreaterThanOrEqualTo(20);
            assertThat(tested.cluster().processIds()).doesNotContainAnyElementsOf(processes);
            assertThat(restarted.measurement().operations()).isPositive();
            assertThat(restarted.figures()).containsKeys(Figure.P99, Figure.FAILED_PUTS);
        }
    }

    /// Measures again for longer if a loaded machine had no write or event.
    private static RunResult runUntilEvents(ClusterUnderTest tested, Scenario scenario)
            throws InterruptedException {
        for (long millis = 400; ; millis *= 2) {
            RunResult result = run(tested, scenario, millis);
            boolean measured =
                    result.operations() > 0 && result.figures().containsKey(Figure.EVENT_P50);
            if (measured || millis > 20_000) {
                return result;
            }
        }
    }

    private static RunResult run(ClusterUnderTest tested, Scenario scenario, long millis)
            throws InterruptedException {
        Phases phases = new Phases(Duration.ZERO, Duration.ofMillis(millis));
        ResourceMeter meter = new ResourceMeter(tested.cluster(), List.of());
        return tested.workload().run(scenario.pace(), phases, meter);
    }

    private static List<Scenario> parse(String... texts) {
        return Scenario.parseAll(List.of(texts));
    }
}
