package io.leme.store.follow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class CostlyStepTest {
    private long seconds;

    @Test
    void thePauseDoublesUpToAQuarterOfAnHour() {
        var step = new CostlyStep(() -> TimeUnit.SECONDS.toNanos(seconds), 1);
        List<Long> runs = new ArrayList<>();
        CostlyStep.Step failing =
                () -> {
                    runs.add(seconds);
                    throw new FollowException("refused");
                };
        for (; seconds < 3000; seconds += 2) {
            assertThatThrownBy(() -> step.run(failing)).hasMessage("refused");
        }

        assertThat(runs)
                .containsExactly(0L, 2L, 6L, 14L, 30L, 62L, 126L, 254L, 510L, 1022L, 1922L, 2822L);
    }
}
