package io.leme.common.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LocalZoneTest {
    private static final Instant NOW = Instant.parse("2026-12-27T14:00:00Z");

    @TempDir private static Path folder;

    @ParameterizedTest
    @CsvSource({
        "GMT-8, +08:00, +08:00",
        ":UTC+3, -03:00, -03:00",
        "<+0330>-3:30, +03:30, +03:30",
        ":Europe/Berlin, +01:00, +02:00",
        "/usr/share/zoneinfo/posix/Asia/Tokyo, +09:00, +09:00",
        "AAA3BBB, -03:00, -02:00",
        "'AAA-10:30BBB-11,M10.1.0,M4.1.0', +11:00, +10:30",
        "'EST5EDT,0/0,J365/25', -04:00, -04:00",
        "PST, Z, Z",
        "+08:00, Z, Z",
        "'', Z, Z"
    })
    void hasTheOffsetsOfTheCLibrary(String variable, String december, String july) {
        assertThat(HumanTime.format(NOW, zone(variable))).endsWith(december);
        assertThat(HumanTime.format(Instant.parse("2026-07-01T00:00:00Z"), zone(variable)))
                .endsWith(july);
    }

    @Test
    void aCopiedFileGivesItsRules() throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("localtime"), "TZif2\nCET-1CEST,M3.5.0,M10.5.0/3\n");
        var rules = zone(":" + file).getRules();
        var berlin = ZoneId.of("Europe/Berlin").getRules();

        assertThat(rules.previousTransition(NOW)).isEqualTo(berlin.previousTransition(NOW));
        assertThat(rules.nextTransition(NOW)).isEqualTo(berlin.nextTransition(NOW));
    }

    @ParameterizedTest
    @CsvSource({
        "GMT-8, 22:00",
        "GMT-8, Sun Dec 27 22:00:00 GMT 2026",
        "GMT-8, Sun Dec 27 14:00:00 UTC 2026",
        "GMT-8, 'Sun, 27 Dec 2026 14:00:00 GMT'",
        "PST, Sun Dec 27 14:00:00 PST 2026",
        "UTC-8, 14:00 UTC",
        "Asia/Shanghai, Sun Dec 27 22:00:00 CST 2026",
        "America/Chicago, Sun Dec 27 08:00:00 CST 2026"
    })
    void givesAbbreviationsTheirMeaning(String variable, String text) {
        assertThat(HumanTime.parse(text, NOW, zone(variable))).isEqualTo(NOW);
    }

    @Test
    void aLocalZoneCalledUtcMakesTheOutputOfDateAmbiguous() {
        assertThatThrownBy(
                        () -> HumanTime.parse("Sun Dec 27 14:00:00 UTC 2026", NOW, zone("UTC-8")))
                .hasMessageContaining("write +08:00 or +00:00");
    }

    private static ZoneId zone(String variable) {
        return LocalZone.of(variable, folder.toString());
    }
}
