package io.leme.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SuccessTimesTest {
    @Test
    void theLongestGapIsBetweenTwoConsecutiveSuccesses() {
        SuccessTimes times = times(10, 20, 90, 40, 100);

        assertThat(times.longestGapMillis(10, 100)).isEqualTo(50 / 1e6);
    }

    @Test
    void theTimeBeforeTheFirstAndAfterTheLastSuccessCounts() {
        SuccessTimes times = times(60, 70);

        assertThat(times.longestGapMillis(0, 100)).isEqualTo(60 / 1e6);
        assertThat(times.longestGapMillis(50, 100)).isEqualTo(30 / 1e6);
    }

    @Test
    void successesOutsideTheIntervalAreIgnored() {
        SuccessTimes times = times(-500, 10, 50, 90, 700);

        assertThat(times.longestGapMillis(20, 80)).isEqualTo(30 / 1e6);
        assertThat(times.longestGapMillis(100, 600)).isEqualTo(500 / 1e6);
    }

    @Test
    void withoutASuccessTheGapIsTheWholeInterval() {
        assertThat(times().longestGapMillis(-30, 70)).isEqualTo(100 / 1e6);
    }

    @Test
    void theRateOfAnIntervalContainsItsBeginButNotItsEnd() {
        SuccessTimes times = times(-11, -10, -1, 0, 10);

        assertThat(times.perSecond(-10, 0)).isEqualTo(2e8);
        assertThat(times.perSecond(0, 10)).isEqualTo(1e8);
    }

    private static SuccessTimes times(long... nanos) {
        SuccessTimes times = new SuccessTimes();
        for (long time : nanos) {
            times.add(time);
        }
        return times;
    }
}
