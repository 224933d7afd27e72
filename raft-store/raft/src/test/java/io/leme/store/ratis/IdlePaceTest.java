package io.leme.store.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class IdlePaceTest {
    private static final Duration USUAL = Duration.ofMillis(100);

    private final ManualTicker ticker = new ManualTicker();
    private long appliedIndex;
    private boolean atRest = true;
    private final IdlePace pace = new IdlePace(ticker, () -> appliedIndex, () -> atRest);

    @Test
    void tasksRunRarelyUntilTheNextWrite() {
        assertThat(pace.period(USUAL)).isEqualTo(USUAL);
        ticker.advance(IdlePace.IDLE_AFTER);
        assertThat(pace.period(USUAL)).isEqualTo(IdlePace.IDLE_PERIOD);
        assertThat(pace.period(Duration.ofMinutes(1))).hasMinutes(1);

        appliedIndex++;

        assertThat(pace.period(USUAL)).isEqualTo(USUAL);
    }

    @Test
    void aMemberWithPeersOrUnappliedEntriesKeepsItsPace() {
        atRest = false;
        ticker.advance(IdlePace.IDLE_AFTER);

        assertThat(pace.period(USUAL)).isEqualTo(USUAL);
    }
}
