package io.leme.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.body.DeploymentPods;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PodSlotsTest {
    @Test
    void aTenthOfTheDeploymentsIsWatchedOnEveryNode() {
        for (int first = 0; first < 300; first += 30) {
            assertThat(
                            IntStream.range(first, first + 30)
                                    .filter(each -> PodSlots.isWatched(each, 10)))
                    .hasSize(3);
        }
    }

    @Test
    void theWatchesOfANodeMustFitOnItsConnection() {
        var words = List.of("cluster", "--pods-per-node=110", "--watched-percent=100");
        var line = CommandLine.parse(BenchCommands.BENCH, words).check();

        assertThatThrownBy(() -> new ScaleRun(line))
                .hasMessageStartingWith("--pods-per-node and --watched-percent");
    }

    @Test
    void everyKubeletHasItsTurnOnceInAnInterval() {
        assertThat(
                        IntStream.range(0, 5000)
                                .map(index -> DeploymentPods.scattered(index, 5000))
                                .distinct()
                                .count())
                .isEqualTo(5000);
    }
}
