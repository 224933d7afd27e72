package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.common.cli.FlagSpec;
import io.leme.fixtures.SourceTree;
import io.leme.launcher.command.GatewayCommands;
import io.leme.launcher.flag.UnsupportedOptions.Treatment;
import io.leme.launcher.flag.UnsupportedOptions.UnsupportedOption;
import io.leme.machinery.meta.BundledText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The tables of options in `docs/gateway/flags.md`. `-Dleme.page.write=true` writes them.
class GatewayPageTest {
    private static final Path PAGE = SourceTree.path("docs/gateway/flags.md");

    @Test
    void everyOptionIsOnThePage() throws IOException {
        requireTable(
                "| flag of the gateway | default | meaning |",
                GatewayCommands.GATEWAY.flags().stream().map(GatewayPageTest::row).toList());
        requireTable("| no effect | because |", rows(Treatment.IGNORE));
        requireTable("| refused | because |", rows(Treatment.REFUSE));
    }

    /// The names are those of kube-apiserver 1.37.
    @Test
    void everyOptionOfKubeApiserverIsKnown() {
        var others = new UnsupportedOptions();
        assertThat(BundledText.read(GatewayPageTest.class, "kube-apiserver-flags.txt").lines())
                .hasSizeGreaterThan(100)
                .allMatch(name ->
                        GatewayCommands.GATEWAY.flags().stream()
                                        .anyMatch(option -> option.names().contains("--" + name))
                                ^ others.find("--" + name).isPresent());
    }

    private static String row(FlagSpec option) {
        String initial = option.defaultValue().isEmpty() ? "" : "`" + option.defaultValue() + "`";
        return Stream.of("`" + option.usage() + "`", initial, option.help())
                .map(cell -> cell.replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |"));
    }

    private static List<String> rows(Treatment treatment) {
        Map<String, String> flags =
                new UnsupportedOptions()
                        .all().values().stream()
                                .filter(each -> each.treatment() == treatment)
                                .collect(
                                        Collectors.groupingBy(
                                                UnsupportedOption::reason,
                                                LinkedHashMap::new,
                                                Collectors.mapping(
                                                        each -> "`" + each.option().name() + "`",
                                                        Collectors.joining(", "))));
        return flags.entrySet().stream()
                .map(each -> "| " + each.getValue() + " | " + each.getKey() + " |")
                .toList();
    }

    private static void requireTable(String header, List<String> rows) throws IOException {
        List<String> lines = Files.readAllLines(PAGE);
        int first = lines.indexOf(header) + 2;
        assertThat(first).as("%s has the table %s", PAGE, header).isGreaterThan(1);
        int end = first;
        while (end < lines.size() && lines.get(end).startsWith("|")) {
            end++;
        }
        List<String> table = lines.subList(first, end);
        if (!Boolean.getBoolean("leme.page.write")) {
            assertThat(table).as("-Dleme.page.write=true writes %s", PAGE).isEqualTo(rows);
            return;
        }
        table.clear();
        lines.addAll(first, rows);
        Files.write(PAGE, lines);
    }
}
