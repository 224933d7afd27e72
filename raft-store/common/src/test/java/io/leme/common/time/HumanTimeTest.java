package io.leme.common.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HumanTimeTest {
    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    /// 15:00 in Berlin.
    private static final Instant NOW = Instant.parse("2026-12-27T14:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "now, 2026-12-27T14:00:00Z",
        "10m, 2026-12-27T13:50:00Z",
        "10m  ago, 2026-12-27T13:50:00Z",
        "2h30m, 2026-12-27T11:30:00Z",
        "1d, 2026-12-26T14:00:00Z",
        "1d1.5h ago, 2026-12-26T12:30:00Z",
        "10 minutes ago, 2026-12-27T13:50:00Z",
        "An hour and 30 secs ago, 2026-12-27T12:59:30Z",
        "1 week 2 days ago, 2026-12-18T14:00:00Z",
        "1s500ms, 2026-12-27T13:59:58.500Z",
        "Sun Dec  6 14:05:30 UTC 2026, 2026-12-06T14:05:30Z",
        "Sat Dec 26 02:05:30 PM CET 2026, 2026-12-26T13:05:30Z",
        "Sat 26 Dec 2026 12:05:30 AM PST, 2026-12-26T08:05:30Z",
        "Sat 26 Dec 14:05:30 +04 2026, 2026-12-26T10:05:30Z",
        "'Sat, 26 Dec 2026 14:05:30 -0330', 2026-12-26T17:35:30Z",
        "Sat Dec 26 14:05:30 2026 +0200, 2026-12-26T12:05:30Z",
        "Sun Oct 25 02:30:00 CEST 2026, 2026-10-25T00:30:00Z",
        "Sun Oct 25 02:30:00 CET 2026, 2026-10-25T01:30:00Z",
        "26 May 2026 14:05, 2026-05-26T12:05:00Z",
        "'2026-12-26T14:05:30,5+00:00', 2026-12-26T14:05:30.500Z",
        "@1782900000.25, 2026-07-01T10:00:00.250Z",
        "14:05, 2026-12-27T13:05:00Z",
        "9:05:30.25, 2026-12-27T08:05:30.250Z",
        "15:00, 2026-12-27T14:00:00Z",
        "15:00:01, 2026-12-26T14:00:01Z",
        "today 16:00, 2026-12-27T15:00:00Z",
        "Yesterday 14:05, 2026-12-26T13:05:00Z",
        "2026-12-26, 2026-12-25T23:00:00Z",
        "2026-07-01 14:05, 2026-07-01T12:05:00Z",
        "2026-12-26t14:05:00.123456789z, 2026-12-26T14:05:00.123456789Z",
        "2026-12-26T14:05:00-03:00, 2026-12-26T17:05:00Z",
        "14:05 UTC, 2026-12-26T14:05:00Z",
        "0:30 Pacific/Auckland, 2026-12-27T11:30:00Z",
        "2026-10-25T02:30+01:00, 2026-10-25T01:30:00Z"
    })
    void readsWhatPeopleType(String text, Instant expected) {
        assertThat(HumanTime.parse(text, NOW, BERLIN)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0",
                "1234",
                "ago",
                "-5m",
                "5x",
                "25:00",
                "2026-02-30",
                "2:05 pm",
                "1 month ago",
                "1M",
                "10 ago",
                "Fri Dec 26 14:05:30 UTC 2026",
                "Sat Dec 26 14:05:30 CST 2026",
                "Dec 26 14:05"
            })
    void quotesWhatIsNoTime(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HumanTime.parse(text, NOW, BERLIN))
                .withMessageStartingWith("\"" + text + "\" is not a time");
    }

    @Test
    void refusesAnHourThatTheClocksSkipped() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HumanTime.parse("2026-03-29 02:30", NOW, BERLIN))
                .withMessageEndingWith("went from 2026-03-29T02:00 to 2026-03-29T03:00");
    }

    @Test
    void aRepeatedHourIsAmbiguousOnceItHasComeTwice() {
        Instant between = Instant.parse("2026-10-25T01:10:00Z");

        assertThat(HumanTime.parse("2:30", between, BERLIN)).isEqualTo("2026-10-25T00:30:00Z");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HumanTime.parse("2:05", between, BERLIN))
                .withMessageEndingWith("write 2026-10-25T02:05+02:00 or 2026-10-25T02:05+01:00");
    }

    @Test
    void readsWhatItWrites() {
        String text = HumanTime.format(NOW.plusMillis(7), BERLIN);

        assertThat(text).isEqualTo("2026-12-27T15:00:00.007+01:00");
        assertThat(HumanTime.parse(text, NOW, ZoneId.of("UTC"))).isEqualTo(NOW.plusMillis(7));
    }
}
