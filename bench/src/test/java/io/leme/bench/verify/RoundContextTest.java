package io.leme.bench.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RoundContextTest {
    private final RoundContext round =
            new RoundContext(
                    new RoundPlan(1, Duration.ZERO, 1, Duration.ZERO, Path.of("")), List::of);
    private int bounds;

    @Test
    void workThatProgressesMayTakeSeveralBounds() throws Exception {
        round.require(Guarantee.RECREATION, "unfinished", () -> bounds == 3, _ -> ++bounds > 0);

        assertThat(round.hasViolations()).isFalse();
    }

    @Test
    void theFirstBoundWithoutProgressIsAViolation() throws Exception {
        round.require(Guarantee.RECREATION, "unfinished", () -> bounds == 3, _ -> ++bounds < 2);

        assertThat(round.hasViolations()).isTrue();
    }

    @Test
    void progressWithoutAnEndIsAViolation() throws Exception {
        round.require(Guarantee.RECREATION, "unfinished", () -> false, _ -> true);

        assertThat(round.hasViolations()).isTrue();
    }
}
