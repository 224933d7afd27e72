package io.leme.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.ShortLivedJvm;
import io.leme.testbed.cluster.LocalApiServer;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("benchmark")
class ScaleRunTest {
    private static final Duration OFTEN = Duration.ofMillis(500);

    /// Longer than the step, so that no renewal can overtake another.
    private static final Duration LEASES = Duration.ofMillis(1100);

    private static final ScalePlan PLAN =
            new ScalePlan(
                    new ScalePlan.Shape(4, 3, 2, 8000, 50),
                    new ScalePlan.Rates(500, 2, LEASES, LEASES, OFTEN),
                    1,
                    Duration.ZERO,
                    Duration.ofSeconds(1),
                    false,
                    false);

    @TempDir private Path directory;

    /// One step, because on a busy machine a step may miss the objectives, and end the run.
    @Test
    void aTinyClusterWorksAndHasAllPodsAfterARestart() throws Exception {
        ScaleReport report;
        try (var server = LocalApiServer.up(directory, ShortLivedJvm.options())) {
            var run = new ScaleRun(PLAN, server, _ -> {});
            run.run();
            report = run.report();

            assertThatThrownBy(new ScaleRun(PLAN, server, _ -> {})::run)
                    .hasMessageContaining("must have no nodes and no pods");
        }

        assertThat(report.steps().getFirst().figures())
                .as(report.text())
                .containsEntry("watches", "17")
                .containsEntry("errors", "0")
                .containsEntry("missed events", "0")
                .containsKeys(
                        "update leases, p99 ms (of)",
                        "patch nodes/status, p99 ms (of)",
                        "delete pods, p99 ms (of)",
                        "patch secrets, p99 ms (of)");
        assertThat(report.checks())
                .as(report.text())
                .hasSize(2)
                .allSatisfy((_, found) -> {
                    assertThat(found.figures()).containsEntry("pods listed by pages", "12");
                    assertThat(found.problems()).allMatch(problem -> problem.contains("p99 of"));
                });
        assertThat(directory).as("data of the ended server").isEmptyDirectory();
    }
}
