package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeriodicTasksTest {
    @ParameterizedTest
    @CsvSource({"0, 100, 100", "3, 100, 97", "103, 200, 197", "-30, 1000, 930", "7, 20, 13"})
    void aPauseEndsAtAStep(long nowMillis, long periodMillis, long pauseMillis) {
        long nowNanos = Duration.ofMillis(nowMillis).toNanos();

        assertThat(PeriodicTasks.pause(nowNanos, Duration.ofMillis(periodMillis)))
                .hasMillis(pauseMillis);
    }

    @Test
    void aSubmittedTaskDoesNotRunAfterTheClose() {
        var ran = new AtomicBoolean();
        try (var timers = Executors.newSingleThreadScheduledExecutor()) {
            var tasks = new PeriodicTasks(timers);
            tasks.close();
            tasks.submit(() -> ran.set(true));
        }

        assertThat(ran).isFalse();
    }
}
