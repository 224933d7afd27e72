package io.leme.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class SuccessRatesTest {
    private static final long SECOND = 1_000_000_000;

    /// [System#nanoTime] may be negative.
    private static final long START = -5 * SECOND;

    private final SuccessRates rates = new SuccessRates(START, Duration.ofSeconds(60), 6);

    @Test
    void aSliceContainsItsBeginButNotItsEnd() {
        rates.add(START);
        rates.add(START + 10 * SECOND - 1);
        rates.add(START + 10 * SECOND);

        assertThat(rates.perSecond(0)).isEqualTo(0.2);
        assertThat(rates.perSecond(1)).isEqualTo(0.1);
    }

    @Test
    void operationsBeforeAndAfterAllSlicesAreNotCounted() {
        rates.add(START - 1);
        rates.add(START + 60 * SECOND);

        for (int slice = 0; slice < 6; slice++) {
            assertThat(rates.perSecond(slice)).isZero();
        }
    }
}
