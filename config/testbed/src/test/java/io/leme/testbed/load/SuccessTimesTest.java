package io.leme.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SuccessTimesTest {
    @Test
    void theLongestGapIsBetweenTwoConsecutiveSuccesses() {
        SuccessTimes times = times(10, 20, 90, 40, 100);

        assertThat(times.longestGap(10, 100)).hasNanos(50);
    }

    @Test
    void theTimeBeforeTheFirstAndAfterTheLastSuccessCounts() {
        SuccessTimes times = times(60, 70);

        assertThat(times.longestGap(0, 100)).hasNanos(60);
        assertThat(times.longestGap(50, 100)).hasNanos(30);
    }

    @Test
    void successesOutsideTheIntervalAreIgnored() {
        SuccessTimes times = times(-500, 10, 50, 90, 700);

        assertThat(times.longestGap(20, 80)).hasNanos(30);
        assertThat(times.longestGap(100, 600)).hasNanos(500);
    }

    @Test
    void withoutASuccessTheGapIsTheWholeInterval() {
        assertThat(times().longestGap(-30, 70)).hasNanos(100);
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
