package io.leme.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.lang.ref.WeakReference;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class MeasurementWindowTest {
    private final MeasurementWindow window = new MeasurementWindow();

    @Test
    void aVirtualThreadIsNotKeptAfterItsOperation() throws InterruptedException {
        window.open(Phases.ENDLESS);
        WeakReference<Thread> ended = recordOnVirtualThread();

        Polling.Condition<RuntimeException> collected =
                () -> {
                    System.gc();
                    return ended.refersTo(null);
                };
        assertThat(Polling.until(Duration.ofSeconds(30), collected)).isTrue();
        assertThat(window.result().operations()).isOne();
    }

    @Test
    void aLatencyCountsAsTenMinutesAtMost() {
        window.open(Phases.ENDLESS);
        long now = System.nanoTime();
        window.succeeded(now - Duration.ofDays(1).toNanos(), now);

        assertThat(window.result().latencyMillis(100)).isCloseTo(600_000, within(1000.0));
    }

    private WeakReference<Thread> recordOnVirtualThread() throws InterruptedException {
        long now = System.nanoTime();
        Thread thread = Thread.startVirtualThread(() -> window.succeeded(now, now));
        thread.join();
        return new WeakReference<>(thread);
    }
}
