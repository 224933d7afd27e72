package io.leme.store.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class GoSyntaxTest {
    @Test
    void aBooleanHasTwelveSpellings() {
        for (String text : List.of("1", "t", "T", "true", "TRUE", "True", " true\r")) {
            assertThat(GoSyntax.bool(text)).as(text).contains(true);
        }
        for (String text : List.of("0", "f", "F", "false", "FALSE", "False")) {
            assertThat(GoSyntax.bool(text)).as(text).contains(false);
        }
        assertThat(GoSyntax.bool("yes")).isEmpty();
    }

    @Test
    void anIntegerMayHaveASignABaseAndUnderscores() {
        for (String text : "1000 +1000 1_000 0x3e8 0X_3E8 0o1750 01750 0b1111101000".split(" ")) {
            assertThat(GoSyntax.integer(text)).as(text).hasValue(1000);
        }
        assertThat(GoSyntax.integer("0")).hasValue(0);
        assertThat(GoSyntax.integer("00")).hasValue(0);
        assertThat(GoSyntax.integer("-1")).hasValue(-1);
        assertThat(GoSyntax.integer("18446744073709551615")).hasValue(Long.MAX_VALUE);
        for (String text : "1e3 1.0 8GB 0x 0b2 1__0 1_ - 18446744073709551616".split(" ")) {
            assertThat(GoSyntax.integer(text)).as(text).isEmpty();
        }
    }

    @Test
    void aDurationMayHaveASignFractionsAndSeveralUnits() {
        for (String text : "90s 1m30s 1.5m +.025h 90.s 90000ms 90000000us 90000000µs".split(" ")) {
            assertThat(GoSyntax.duration(text)).as(text).contains(Duration.ofSeconds(90));
        }
        assertThat(GoSyntax.duration("1h0m0s")).contains(Duration.ofHours(1));
        assertThat(GoSyntax.duration("-7ns")).contains(Duration.ofNanos(-7));
        assertThat(GoSyntax.duration("-0")).contains(Duration.ZERO);
        for (String text : List.of("", "5", "1d", "s", ".s", "1s 2s", "1m30", "9999999h")) {
            assertThat(GoSyntax.duration(text)).as(text).isEmpty();
        }
    }
}
