package io.leme.store.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlignedTimerTest {
    @ParameterizedTest
    @CsvSource({"0, 100, 100", "3, 100, 97", "103, 200, 197", "-30, 1000, 930", "7, 20, 13"})
    void aPauseEndsAtAStep(long nowMillis, long periodMillis, long pauseMillis) {
        long nowNanos = Duration.ofMillis(nowMillis).toNanos();

        assertThat(AlignedTimer.pauseNanos(nowNanos, Duration.ofMillis(periodMillis)))
                .isEqualTo(Duration.ofMillis(pauseMillis).toNanos());
    }
}
