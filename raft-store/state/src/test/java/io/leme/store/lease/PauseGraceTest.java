package io.leme.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PauseGraceTest {
    private final ManualTicker ticker = new ManualTicker();
    private final PauseGrace grace = new PauseGrace(ticker);

    @Test
    void regularTicksGiveNoGrace() {
        tick(100, Duration.ofMillis(20));

        assertThat(grace.isActive()).isFalse();
    }

    @Test
    void theGraceBeginsBeforeTheFirstTickAfterAPause() {
        ticker.advance(Duration.ofSeconds(5));
        assertThat(grace.isActive()).isTrue();

        tick(PauseGrace.GRACE_TICKS, Duration.ofMillis(20));
        assertThat(grace.isActive()).isTrue();
        tick(1, Duration.ofMillis(20));
        assertThat(grace.isActive()).isFalse();
    }

    @Test
    void furtherPausesDoNotProlongIt() {
        tick(PauseGrace.GRACE_TICKS + 1, Duration.ofSeconds(1));

        assertThat(grace.isActive()).isFalse();
    }

    @Test
    void aPauseJustAfterIdlingGetsTheWholeGrace() {
        grace.expectLateTick();
        tick(1, Duration.ofSeconds(2));
        tick(PauseGrace.GRACE_TICKS - 1, Duration.ofMillis(100));

        tick(1, Duration.ofSeconds(3));
        tick(PauseGrace.GRACE_TICKS - 1, Duration.ofMillis(100));

        assertThat(grace.isActive()).isTrue();
    }

    private void tick(int times, Duration interval) {
        for (int i = 0; i < times; i++) {
            ticker.advance(interval);
            grace.tick();
        }
    }
}
