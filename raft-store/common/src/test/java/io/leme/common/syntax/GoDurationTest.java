package io.leme.common.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GoDurationTest {
    @ParameterizedTest
    @CsvSource({"32s, 32000", "1m30s, 90000", "1.5h, 5400000", "0, 0", "250ms, 250", "-1s, -1000"})
    void readsWhatGoWrites(String text, long millis) {
        assertThat(GoDuration.parse(text)).contains(Duration.ofMillis(millis));
    }

    @ParameterizedTest
    @CsvSource({"0.5ns0.5ns, 0", "1.9ns, 1", "1µs1μs1us, 3000", "-0, 0", "+.5us, 500"})
    void dropsTheFractionOfANanosecondOfEachPart(String text, long nanos) {
        assertThat(GoDuration.parse(text)).contains(Duration.ofNanos(nanos));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "s", "5 s", "1d", "1s2", "-", "+-1s", " 1s", "999999999h"})
    void readsNothingElse(String text) {
        assertThat(GoDuration.parse(text)).isEmpty();
    }
}
