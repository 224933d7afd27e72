package io.leme.bench.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ScalePlanTest {
    @Test
    void aTenthOfTheDeploymentsIsWatchedOnEveryNode() {
        var shape = new ScalePlan.Shape(5000, 30, 300, 28_000, 10);

        for (int first = 0; first < 300; first += 30) {
            assertThat(IntStream.range(first, first + 30).filter(shape::isWatched)).hasSize(3);
        }
    }

    @Test
    void theWatchesOfANodeMustFitOnItsConnection() {
        assertThatThrownBy(() -> new ScalePlan.Shape(10, 110, 300, 28_000, 100))
                .hasMessageStartingWith("--pods-per-node and --watched-percent");
    }

    @Test
    void everyKubeletHasItsTurnOnceInAnInterval() {
        assertThat(
                        IntStream.range(0, 5000)
                                .map(index -> PodSlots.scattered(index, 5000))
                                .distinct()
                                .count())
                .isEqualTo(5000);
    }
}
