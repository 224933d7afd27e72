package io.leme.store.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import io.leme.fixtures.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/// Runs the shipped alerts on the situations in `alerts.txt`.
@Tag("process")
class AlertRulesTest {
    private static final Path RULES =
            SourceTree.path("config/release/share/prometheus/leme.rules.yml");

    private record Situation(List<String> alerts, List<String> series) {}

    @Test
    void everyAlertHasASituation() throws IOException {
        assertThat(Pattern.compile("alert: (\\w+)").matcher(Files.readString(RULES)).results())
                .map(found -> found.group(1))
                .hasSameElementsAs(
                        situations().stream().flatMap(each -> each.alerts.stream()).toList());
    }

    @Test
    void eachSituationFiresItsAlertsAndNoOthers(@TempDir Path directory) throws Exception {
        Programs.require("promtool");
        List<?> tests = situations().stream().map(AlertRulesTest::promtoolTest).toList();
        Path file = directory.resolve("tests.yml");
        Files.writeString(
                file,
                new Yaml()
                        .dump(
                                Map.of(
                                        "rule_files",
                                        List.of(RULES.toAbsolutePath().toString()),
                                        "tests",
                                        tests)));

        Process promtool =
                new ProcessBuilder("promtool", "test", "rules", file.toString())
                        .redirectErrorStream(true)
                        .start();

        String output = new String(promtool.getInputStream().readAllBytes(), UTF_8);
        assertThat(promtool.waitFor()).as(output).isZero();
    }

    private static Map<String, ?> promtoolTest(Situation situation) {
        List<?> series =
                situation.series.stream()
                        .map(line ->
                                line.replaceFirst(
                                        "\\{(S\\d)", "{job=\"leme-store\",instance=\"$1\""))
                        .map(line -> line.replace("{G", "{job=\"leme-gateway\",instance=\"G\""))
                        .map(line -> line.split(" ", 2))
                        .map(parts -> Map.of("series", parts[0], "values", parts[1]))
                        .toList();
        List<?> expected =
                situation.alerts.stream()
                        .map(name -> Map.of("labels", "{alertname=\"" + name + "\"}", "value", 1))
                        .toList();
        String firing = "max by (alertname) (ALERTS{alertstate=\"firing\"})";
        Map<String, ?> query = Map.of("expr", firing, "eval_time", "30m", "exp_samples", expected);
        return Map.of("interval", "1m", "input_series", series, "promql_expr_test", List.of(query));
    }

    private static List<Situation> situations() throws IOException {
        List<Situation> all = new ArrayList<>();
        try (var text = AlertRulesTest.class.getResourceAsStream("alerts.txt")) {
            for (String line : new String(text.readAllBytes(), UTF_8).lines().toList()) {
                if (line.startsWith("fires:")) {
                    all.add(
                            new Situation(
                                    Stream.of(line.split(" ")).skip(1).toList(),
                                    new ArrayList<>()));
                } else if (!line.matches("(#.*)?")) {
                    all.getLast().series.add(line);
                }
            }
        }
        return all;
    }
}
