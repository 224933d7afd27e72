package io.leme.store.archive.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ClockRunsTest {
    private final ClockRuns runs = new ClockRuns(List.of(), () -> false);

    @Test
    void aSilenceIsNoPauseOnceTheClockHasGoneBackByAsMuch() {
        runs.addReading(1, 100_000);
        // A new leader, whose clock is 45 s ahead.
        for (long millis = 145_000; millis <= 300_000; millis += 5_000) {
            runs.addReading(1, millis);
        }
        assertThat(ClockRuns.isAfterPause(runs.list(), 1)).isTrue();

        runs.addReading(1, 256_000);

        assertThat(ClockRuns.isAfterPause(runs.list(), 1)).isFalse();
    }
}
