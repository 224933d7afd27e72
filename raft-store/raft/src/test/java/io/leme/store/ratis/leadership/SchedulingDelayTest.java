package io.leme.store.ratis.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SchedulingDelayTest {
    private final ManualTicker ticker = new ManualTicker();
    private final SchedulingDelay delay =
            new SchedulingDelay(Duration.ofMillis(100), ticker.nanos());
    private final ElectionTimeout timeout = new ElectionTimeout(ticker, Duration.ofSeconds(1));

    @Test
    void ticksThatAreAlwaysLateLengthenTheElectionTimeout() {
        assertThat(timeoutAfter(20, 130)).hasSeconds(3);
        assertThat(timeoutAfter(20, 900)).hasSeconds(5);
    }

    @Test
    void pausesAndShortDelaysDoNot() {
        assertThat(timeoutAfter(20, 108)).hasSeconds(1);
        assertThat(timeoutAfter(3, 5_000)).hasSeconds(1);
    }

    private Duration timeoutAfter(int ticks, long millisEach) {
        for (int i = 0; i < ticks; i++) {
            ticker.advance(Duration.ofMillis(millisEach));
            delay.tick(ticker.nanos());
            timeout.allowFor(delay);
        }
        return Duration.ofNanos(timeout.nanos());
    }
}
