package io.leme.store.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import io.leme.store.ratis.IdlePace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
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
    void onlyASteadyTaskKeepsItsPeriodOnAnIdleMember() {
        var ticker = new ManualTicker();
        var pace = new IdlePace(ticker, Duration.ofMillis(200), () -> true, () -> true);
        ticker.advance(Duration.ofMinutes(1).minusNanos(ticker.nanos()));
        List<Duration> pauses = new ArrayList<>();
        try (var timers =
                new ScheduledThreadPoolExecutor(1) {
                    @Override
                    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
                        pauses.add(Duration.ofNanos(unit.toNanos(delay)));
                        return super.schedule(() -> {}, 0, unit);
                    }
                }) {
            var tasks = new PeriodicTasks(timers);
            tasks.followPace(pace, () -> true);

            tasks.schedule(Duration.ofMillis(100), () -> {});
            tasks.scheduleSteadily(Duration.ofMillis(100), () -> {});
        }

        assertThat(pauses.get(0)).isGreaterThan(Duration.ofSeconds(1));
        assertThat(pauses.get(1)).isLessThanOrEqualTo(Duration.ofMillis(100));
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
