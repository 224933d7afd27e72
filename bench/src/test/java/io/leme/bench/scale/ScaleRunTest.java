package io.leme.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.BenchLines;
import io.leme.bench.ShortLivedJvm;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.LocalApiServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("benchmark")
class ScaleRunTest {
    /// The intervals of a node are longer than the step, so that no renewal can overtake another.
    private static final String TINY =
            """
            cluster --nodes=4 --pods-per-node=3 --deployments=2 --pod-bytes=8000
            --watched-percent=50 --turnover=500 --node-lists=2 --lease-interval=1100ms
            --node-status-interval=1100ms --list-interval=500ms --steps=1 --ramp=0 --duration=1s\
            """;

    @TempDir private Path directory;

    /// One step, because on a busy machine a step may miss the objectives, and end the run.
    @Test
    void aTinyClusterWorksAndHasAllPodsAfterARestart() throws Exception {
        CommandLine line = BenchLines.of(TINY, directory);
        var run = new ScaleRun(line);
        try (var server = LocalApiServer.up(directory, ShortLivedJvm.options())) {
            run.growAndCheck(server);

            assertThatThrownBy(() -> new ScaleRun(line).growAndCheck(server))
                    .hasMessageContaining("must have no nodes and no pods");
        }

        assertThat(run.text().replaceAll(" +", " "))
                .containsSubsequence(
                        " watches 17\n",
                        " errors 0\n",
                        " missed events 0\n",
                        "without load",
                        " pods listed by pages 12\n",
                        "after a restart",
                        " pods listed by pages 12\n")
                .contains(
                        "update leases, p99",
                        "patch nodes/status, p99",
                        "delete pods, p99",
                        "patch secrets, p99");
        assertThat(run.text().lines().filter(each -> each.startsWith("  !")))
                .allMatch(problem -> problem.contains("p99 of"));
        assertThat(directory).as("data of the ended server").isEmptyDirectory();
    }
}
