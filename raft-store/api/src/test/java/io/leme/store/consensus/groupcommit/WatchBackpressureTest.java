package io.leme.store.consensus.groupcommit;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class WatchBackpressureTest {
    private final ManualTicker ticker = new ManualTicker();
    private final List<Runnable> alarms = new ArrayList<>();
    private int looks;
    private long reads;
    private double load = 1;
    private boolean waits = true;
    private final WatchBackpressure audience =
            new WatchBackpressure(
                    ticker,
                    () -> load,
                    () -> waits ? OptionalLong.of(reads) : OptionalLong.empty(),
                    (pause, task) -> alarms.add(task),
                    () -> looks++);

    @Test
    void aBatchWaitsForADeliveryToManyWatchersWhileProcessorsAreBusy() {
        waits = false;
        audience.batchSent();
        audience.delivering(99);
        assertThat(audience.shouldWait()).isFalse();

        audience.delivering(300);
        assertThat(audience.shouldWait()).isTrue();
        assertThat(alarms).hasSize(1);
        load = 0.5;
        assertThat(audience.shouldWait()).isFalse();
        load = 1;
        ticker.advance(Duration.ofMillis(3));
        assertThat(audience.shouldWait()).isFalse();

        ticker.advance(Duration.ofMillis(17));
        audience.delivering(300);
        assertThat(audience.shouldWait()).as("however many others write").isFalse();
    }

    @Test
    void aBatchWaitsUntilTheOneBeforeWasTold() {
        audience.batchSent();
        assertThat(audience.shouldWait()).isTrue();
        assertThat(audience.shouldWait()).isTrue();
        assertThat(alarms).as("one for all who ask").hasSize(1);

        alarms.removeFirst().run();
        assertThat(looks).isEqualTo(1);
        assertThat(audience.shouldWait()).isTrue();
        assertThat(alarms).as("the next one").hasSize(1);

        waits = false;
        assertThat(audience.shouldWait()).isFalse();
    }

    @Test
    void theWaitIsBoundedHoweverFarBehindTheyAre() {
        assertThat(audience.shouldWait()).as("the first batch").isFalse();

        audience.batchSent();
        ticker.advance(Duration.ofNanos(19_999_999));
        assertThat(audience.shouldWait()).isTrue();
        ticker.advance(Duration.ofNanos(1));
        assertThat(audience.shouldWait()).isFalse();
    }

    @Test
    void nobodyWaitsForClientsThatHaveStoppedReading() {
        audience.batchSent();
        ticker.advance(Duration.ofMillis(20));
        assertThat(audience.shouldWait()).as("in vain").isFalse();

        audience.batchSent();
        assertThat(audience.shouldWait()).isFalse();
        reads++;
        assertThat(audience.shouldWait()).as("one reads again").isTrue();
    }

    @Test
    void nobodyWaitsForSlowClientsWhileAProcessorIsIdle() {
        audience.batchSent();
        load = 0.5;

        assertThat(audience.shouldWait()).isFalse();
    }
}
