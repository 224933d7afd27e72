package io.leme.store.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.cli.StoreCommands;
import io.leme.store.DocsPage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class FlagPageTest {
    @Test
    void everyFlagIsOnThePage() throws IOException {
        DocsPage.FLAGS.hasTable(
                "| flag | default | meaning |",
                StoreCommands.STORE.flags().stream()
                        .map(flag ->
                                row(
                                        flag.usage().substring(2).replace("|", "\\|"),
                                        code(flag.defaultValue()),
                                        flag.help()))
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
                    .allMatch(name ->
                            StoreSettings.commandLine(List.of("--" + name + "=1"))
                                    .problems()
                                    .isEmpty());
        }
    }

    private static String row(String spelling, String... cells) {
        return "| `--" + spelling + "` | " + String.join(" | ", cells) + " |";
    }

    private static String code(String value) {
        return value.isEmpty() ? "" : "`" + value + "`";
    }
}
