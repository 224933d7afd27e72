package io.leme.gateway.http.resource;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WatchWriteIntervalTest {
    private final AtomicLong nanos = new AtomicLong();
    private final WatchWriteInterval interval = new WatchWriteInterval(nanos::get);
    private final Runnable countEvent = interval.newCounter();

    @Test
    void writesArePacedOnlyWhileThereAreManyEvents() {
        interval.opened();

        assertThat(afterASecondOf(1_500)).isLessThan(Duration.ofNanos(100_000));
        assertThat(afterASecondOf(100_000)).isEqualTo(Duration.ofMillis(6));
        assertThat(afterASecondOf(10)).isLessThan(Duration.ofNanos(100_000));
    }

    @Test
    void watchesWithoutEventsDelayNoOther() {
        for (int i = 0; i < 1000; i++) {
            interval.opened();
            interval.newCounter().run();
        }

        assertThat(afterASecondOf(10)).isEqualTo(Duration.ofMillis(32));
        assertThat(afterASecondOf(10)).isLessThan(Duration.ofNanos(100_000));
    }

    @Test
    void writesAreSmallerWithManyWatches() {
        interval.opened();
        assertThat(interval.writeBytes()).isEqualTo(256 * 1024);

        for (int i = 0; i < 100; i++) {
            interval.opened();
        }
        assertThat(interval.writeBytes()).isEqualTo(64 * 1024);
    }

    private Duration afterASecondOf(int events) {
        for (int i = 0; i < events; i++) {
            countEvent.run();
        }
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        return Duration.ofNanos(interval.pauseNanos());
    }
}
