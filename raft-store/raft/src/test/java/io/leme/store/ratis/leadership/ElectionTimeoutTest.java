package io.leme.store.ratis.leadership;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ElectionTimeoutTest {
    private static final Duration BASE = Duration.ofSeconds(1);

    private final ManualTicker ticker = new ManualTicker();
    private final ElectionTimeout timeout = new ElectionTimeout(ticker, BASE);

    @Test
    void punctualMessagesLeaveItAsItWasSet() {
        timeout.silenceEnded(Duration.ofMillis(100).toNanos());
        timeout.silenceEnded(Duration.ofMillis(500).toNanos());

        assertThat(current()).isEqualTo(BASE);
    }

    @Test
    void itBecomesTwiceAsLongAsTheLongestSilence() {
        timeout.silenceEnded(Duration.ofMillis(1400).toNanos());
        timeout.silenceEnded(Duration.ofMillis(900).toNanos());

        assertThat(current()).isEqualTo(Duration.ofMillis(2800));
    }

    @Test
    void itIsBounded() {
        timeout.silenceEnded(Duration.ofHours(1).toNanos());

        assertThat(current()).isEqualTo(BASE.multipliedBy(ElectionTimeout.MAX_FACTOR));
    }

    @Test
    void itShrinksToWhatWasSetWhenAllIsPunctualAgain() {
        timeout.silenceEnded(Duration.ofHours(1).toNanos());
        Duration last = current();
        for (int time = 0; time < 10; time++) {
            ticker.advance(ElectionTimeout.CALM.plusMillis(1));
            timeout.check();
            // Ratis may have read the shortest timeout before, and reads the longest one now.
            assertThat(current().multipliedBy(3).dividedBy(2)).isGreaterThan(last);
            last = current();
        }

        assertThat(current()).isEqualTo(BASE);
    }

    @Test
    void itStaysForAsLongAsItIsNeeded() {
        timeout.silenceEnded(BASE.toNanos());
        for (int time = 0; time < 10; time++) {
            ticker.advance(ElectionTimeout.CALM.minusMillis(1));
            timeout.silenceEnded(BASE.toNanos());
            timeout.check();
        }

        assertThat(current()).isEqualTo(BASE.multipliedBy(2));
    }

    private Duration current() {
        return Duration.ofNanos(timeout.nanos());
    }
}
