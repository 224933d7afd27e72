package io.leme.bench.archive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LagSamplesTest {
    private final LagSamples samples = new LagSamples();

    @Test
    void eachSampleWaitsForTheSegmentWithItsEntry() {
        samples.applied(5, 100);
        samples.applied(9, 200);

        samples.archived(8, 300);
        assertThat(samples.isWaiting()).isTrue();
        samples.archived(9, 900);

        assertThat(samples.isWaiting()).isFalse();
        assertThat(samples.lagNanos().getMinValue()).isEqualTo(200);
        assertThat(samples.lagNanos().getMaxValue()).isEqualTo(700);
    }

    @Test
    void anArchiveWithEveryEntryHasNoLag() {
        samples.archived(5, 100);
        samples.applied(5, 200);

        assertThat(samples.isWaiting()).isFalse();
        assertThat(samples.lagNanos().getCountAtValue(0)).isOne();
    }
}
