package io.leme.store.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeBudgetTest {
    /// All sizes are in MiB.
    @ParameterizedTest
    @CsvSource({"0, 1024, 32", "0, 16, 16", "180, 176, 60", "8000, 1280, 1280"})
    void networkBuffersGetAThirdWithinTheLimitOfTheJvm(long total, long direct, long network) {
        assertThat(new NativeBudget(total << 20).networkBytes(direct << 20))
                .isEqualTo(network << 20);
    }
}
