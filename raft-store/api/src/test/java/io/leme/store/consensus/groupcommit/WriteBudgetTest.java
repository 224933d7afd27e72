package io.leme.store.consensus.groupcommit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WriteBudgetTest {
    @ParameterizedTest
    @CsvSource({"LARGE, 0, 500", "LARGE, 1, 500", "MANY_KEYS, 0, 500", "MANY_KEYS, 1, 1500"})
    void busyProcessorsLengthenOnlyThePausesOfTimedLanes(WriteLane lane, double load, long nanos) {
        var budget = new WriteBudget(() -> 0, () -> load, () -> 0);
        budget.lighterClientWrote();

        assertThat(budget.pauseNanos(lane, 2 * WriteBudget.CONTENDED_BYTES, 1000)).isEqualTo(nanos);
    }
}
