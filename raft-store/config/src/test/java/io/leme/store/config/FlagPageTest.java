package io.leme.store.config;

import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.cli.FlagSpec;
import io.leme.common.cli.StoreCommands;
import io.leme.store.DocsPage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FlagPageTest {
    @Test
    void everyFlagIsOnThePage() throws IOException {
        List<String> ofEtcd = flagsOfEtcd();
        Map<Boolean, List<String>> rows =
                StoreCommands.STORE.flags().stream()
                        .collect(
                                partitioningBy(
                                        flag ->
                                                ofEtcd.contains(flag.name().substring(2))
                                                        || ofEtcd.contains(
                                                                "experimental"
                                                                        + flag.name().substring(1)),
                                        mapping(FlagPageTest::row, toList())));
        DocsPage.FLAGS.hasTable("| flag | default | meaning |", rows.get(true));
        DocsPage.FLAGS.hasTable("| own flag | default | meaning |", rows.get(false));
        DocsPage.FLAGS.hasTable(
                "| ignored flag | reason |",
                Arrays.stream(IgnoredFlag.values())
                        .map(flag -> row(flag.spelling(), flag.reason()))
                        .toList());
    }

    @Test
    void everyFlagOfEtcdsIsHonouredOrIgnored() throws IOException {
        assertThat(flagsOfEtcd())
                .hasSizeGreaterThan(100)
                .allMatch(name ->
                        StoreSettings.commandLine(List.of("--" + name + "=1"))
                                .problems()
                                .isEmpty());
    }

    /// The names are those of etcd 3.6.
    private static List<String> flagsOfEtcd() throws IOException {
        try (InputStream names = DocsPage.class.getResourceAsStream("etcd-flags.txt")) {
            return new String(names.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    private static String row(FlagSpec flag) {
        return row(
                flag.usage().substring(2).replace("|", "\\|"),
                code(flag.defaultValue()),
                flag.help());
    }

    private static String row(String spelling, String... cells) {
        return "| `--" + spelling + "` | " + String.join(" | ", cells) + " |";
    }

    private static String code(String value) {
        return value.isEmpty() ? "" : "`" + value + "`";
    }
}
