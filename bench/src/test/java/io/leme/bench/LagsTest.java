package io.leme.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.testbed.report.Figure;
import org.junit.jupiter.api.Test;

class LagsTest {
    private final Lags lags = new Lags();

    @Test
    void eachPositionWaitsForAnArrivalThatCoversIt() {
        lags.sent(9, 200);
        lags.sent(5, 100);

        lags.arrived(8, 300);
        assertThat(lags.isWaiting()).isTrue();
        lags.arrived(9, 900);

        assertThat(lags.isWaiting()).isFalse();
        assertThat(lags.figures())
                .containsEntry(Figure.LAG_P50, 200e-6)
                .containsEntry(Figure.LONGEST_LAG, 700e-6);
    }

    @Test
    void aPositionThatArrivesFirstHasNoLag() {
        lags.arrived(2, 100);
        lags.sent(2, 200);
        lags.sent(3, 300);
        lags.arrived(3, 1300);

        assertThat(lags.figures())
                .containsEntry(Figure.LAG_P50, 0.0)
                .containsEntry(Figure.LONGEST_LAG, 0.001);
    }
}
