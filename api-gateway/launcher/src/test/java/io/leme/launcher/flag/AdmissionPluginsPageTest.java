package io.leme.launcher.flag;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.SourceTree;
import io.leme.gateway.config.AdmissionSettings;
import io.leme.gateway.config.BuiltInPlugin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The flags of admission, and the page that says which plugins are on.
class AdmissionPluginsPageTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| (`.*`) \\| (on|off) \\|");
    private static final Pattern NAME = Pattern.compile("`(\\w+)`");

    static Stream<String> rows() throws IOException {
        List<String> rows =
                ROW.matcher(Files.readString(SourceTree.path("docs/gateway/admission.md")))
                        .results()
                        .flatMap(row ->
                                NAME.matcher(row.group(1))
                                        .results()
                                        .map(name -> name.group(1) + " " + row.group(2)))
                        .toList();
        assertThat(rows).hasSizeGreaterThan(25);
        return rows.stream();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void aPluginIsOnOrOffAsDocumented(String row) {
        String name = row.substring(0, row.indexOf(' '));
        boolean on = row.endsWith(" on");
        int standard = BuiltInPlugin.STANDARD.size();

        assertThat(chosen(List.of(name), List.of())).isEqualTo(on ? standard : standard + 1);
        assertThat(chosen(List.of(), List.of(name))).isEqualTo(on ? standard - 1 : standard);
    }

    @Test
    void theFlagsReachTheSettings(@TempDir Path folder) throws IOException {
        Path file = Files.createFile(folder.resolve("admission.yaml"));
        var line =
                GatewaySettings.commandLine(
                        List.of(
                                "--admission-control-config-file=" + file,
                                "--default-unreachable-toleration-seconds=40"));

        assertThat(ApiOptions.settings(line).admission())
                .isEqualTo(
                        new AdmissionSettings(
                                BuiltInPlugin.STANDARD, false, Optional.of(file), 300, 40));
        assertThat(line.problems()).isEmpty();
    }

    private static int chosen(List<String> enabled, List<String> disabled) {
        List<String> problems = new ArrayList<>();
        int chosen = BuiltInPlugin.parse(enabled, disabled, problems, new ArrayList<>()).size();
        assertThat(problems).isEmpty();
        return chosen;
    }
}
