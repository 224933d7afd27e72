package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.config.HistoryRetention;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistoryOptionsTest {
    private final List<String> problems = new ArrayList<>();

    @Test
    void aRetentionIsATimeASizeOrBoth() {
        assertThat(HistoryOptions.parse("1GiB,7d", problems))
                .isEqualTo(
                        new HistoryRetention(
                                Optional.of(Duration.ofDays(7)), OptionalLong.of(1L << 30)));
        assertThat(HistoryOptions.parse("1h30m", problems))
                .isEqualTo(
                        new HistoryRetention(
                                Optional.of(Duration.ofMinutes(90)), OptionalLong.empty()));
        assertThat(HistoryOptions.parse("500MB", problems).bytes()).hasValue(500_000_000);
        assertThat(HistoryOptions.parse("0", problems)).isEqualTo(HistoryRetention.OFF);
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "24", "500M", "-1h", "1h,2h", "1GiB,2GiB", "1h,", "0,1GiB", "0GiB"})
    void otherTextsAreRefused(String text) {
        var _ = HistoryOptions.parse(text, problems);

        assertThat(problems).singleElement().asString().startsWith("--history-retention: " + text);
    }

    @Test
    void upKeepsLessInMemoryAndNoneIfAsked() {
        assertThat(ofUp("--data-dir=no-such-folder").bytes()).hasValue(1L << 30);
        assertThat(ofUp("--in-memory").bytes()).hasValue(64L << 20);
        assertThat(ofUp("--history-retention=0").isOn()).isFalse();
    }

    private static HistoryRetention ofUp(String flag) {
        return ParsedFlags.up(flag).gateway().storage().history();
    }
}
