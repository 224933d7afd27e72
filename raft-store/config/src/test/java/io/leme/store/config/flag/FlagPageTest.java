package io.leme.store.config.flag;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.store.DocsPage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class FlagPageTest {
    @Test
    void everyFlagIsOnThePage() throws IOException {
        DocsPage.FLAGS.hasTable(
                "| flag | default | meaning |",
                Arrays.stream(Flag.values())
                        .map(flag -> row(flag.spelling(), code(flag.defaultValue()), flag.help()))
                        .toList());
        DocsPage.FLAGS.hasTable(
                "| ignored flag | reason |",
                Arrays.stream(IgnoredFlag.values())
                        .map(flag -> row(flag.spelling(), flag.reason()))
                        .toList());
    }

    /// The names are those of etcd 3.6.
    @Test
    void everyFlagOfEtcdsIsHonouredOrIgnored() throws IOException {
        try (InputStream names = DocsPage.class.getResourceAsStream("etcd-flags.txt")) {
            assertThat(new String(names.readAllBytes(), StandardCharsets.UTF_8).lines())
                    .hasSizeGreaterThan(100)
                    .allMatch(
                            name -> Flag.of(name).isPresent() || IgnoredFlag.of(name).isPresent());
        }
    }

    private static String row(String spelling, String... cells) {
        return "| `--" + spelling + "` | " + String.join(" | ", cells) + " |";
    }

    private static String code(String value) {
        return value.isEmpty() ? "" : "`" + value + "`";
    }
}
