package io.leme.store.consensus.groupcommit;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.base.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryPacingTest {
    private static final int LARGE = 1000;

    private final ManualTicker ticker = new ManualTicker();
    private final List<Duration> alarms = new ArrayList<>();
    private Duration roundTrip = Duration.ZERO;
    private double load;
    private final EntryPacing pacing =
            new EntryPacing(
                    LARGE,
                    ticker,
                    () -> load,
                    () -> roundTrip.toNanos(),
                    (delay, _) -> alarms.add(delay),
                    () -> {});

    @ParameterizedTest(name = "round trip {0} ms, flight {1} ms, load {2}: {3} in flight")
    @CsvSource({
        "0, 5, 0, 1",
        "2, 5, 0, 1",
        "10, 15, 0, 3",
        "40, 45, 0, 9",
        "40, 45, 1, 4",
        "40, 90, 0, 1",
        "200, 201, 0, 16",
        "40, 30, 0, 16"
    })
    void theWindowFollowsTheRoundTripAndTheServiceTime(
            int roundTripMillis, int flightMillis, double processors, int window) {
        roundTrip = Duration.ofMillis(roundTripMillis);
        load = processors;
        fly(flightMillis);

        assertThat(fill(1)).isEqualTo(window);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "2, 1", "9, 1", "10, 5", "200, 16"})
    void aWaitOnTheLeaderDoesNotCloseTheWindowOfEnvelopes(int roundTripMillis, int window) {
        var _ = pacing.forEnvelopes();
        roundTrip = Duration.ofMillis(roundTripMillis);
        load = 1;
        fly(roundTripMillis + 30);

        assertThat(fill(1)).isEqualTo(window);
    }

    @Test
    void batchesLeaveEvenlySpaced() {
        roundTrip = Duration.ofMillis(10);
        fly(15);
        pacing.left(1);
        ticker.advance(Duration.ofMillis(1));

        assertThat(pacing.mayLeave(1, 1)).isFalse();
        assertThat(alarms).containsExactly(Duration.ofMillis(4));
        ticker.advance(Duration.ofMillis(4));
        assertThat(pacing.mayLeave(1, 1)).isTrue();
    }

    @Test
    void aSingleCallerNeverWaits() {
        roundTrip = Duration.ofMillis(40);
        load = 1;

        for (int i = 0; i < 10; i++) {
            assertThat(pacing.mayLeave(1, 1)).isTrue();
            fly(41);
        }
    }

    @Test
    void largeBatchesExceedTheWindowByOne() {
        roundTrip = Duration.ofMillis(10);
        fly(15);

        assertThat(fill(LARGE)).isEqualTo(4);
    }

    @Test
    void aFewSmallBatchesLeaveAtOnceBesideLargeWrites() {
        fly(15);
        pacing.noteLargeWrite();

        assertThat(pacing.mayLeave(1, 1)).isTrue();
        pacing.left(1);
        assertThat(pacing.mayLeave(1, 1)).isTrue();
        pacing.left(1);
        assertThat(pacing.mayLeave(1, LARGE - 1)).as("a heavy load").isFalse();
        assertThat(pacing.mayLeave(1, 1)).isTrue();
        pacing.left(1);
        assertThat(pacing.mayLeave(1, 1)).isFalse();
    }

    @Test
    void theWindowAppliesAgainSoonAfterALargeWrite() {
        pacing.noteLargeWrite();
        fly((int) EntryPacing.AFTER_LARGE_WRITE.toMillis());

        assertThat(fill(1)).isEqualTo(1);
    }

    @Test
    void theBytesInFlightAreBounded() {
        roundTrip = Duration.ofMillis(40);
        fly(41);

        assertThat(fill(EntryPacing.MAX_BYTES / 4)).isEqualTo(4);
    }

    @Test
    void anElectionDoesNotCloseTheWindowForLong() {
        roundTrip = Duration.ofMillis(40);
        fly(45);

        fly(7000);

        assertThat(fill(1)).isGreaterThan(1);
    }

    private void fly(int millis) {
        long leftNanos = ticker.nanos();
        pacing.left(1);
        ticker.advance(Duration.ofMillis(millis));
        pacing.completed(1, leftNanos, 1, 0);
    }

    /// The number of batches of this size that leave while none completes.
    private int fill(int bytes) {
        int batches = 0;
        while (pacing.mayLeave(1, bytes)) {
            pacing.left(bytes);
            batches++;
            ticker.advance(Duration.ofSeconds(1));
        }
        return batches;
    }
}
