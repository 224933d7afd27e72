package io.leme.bench.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.testbed.http.HttpProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class OverloadRunTest {
    @TempDir private Path directory;

    @Test
    void aSmallServerSurvivesEveryOverloadAndServesTheOrdinaryUser() throws Exception {
        List<OverloadScenario> scenarios =
                OverloadScenario.parseAll(
                        List.of(
                                "huge-pod",
                                "bad-labels",
                                "merge-patch",
                                "large-creates",
                                "stalled-writers",
                                "large-puts",
                                "json-range",
                                "history",
                                "stalled-readers",
                                "lists-json",
                                "lists-protobuf",
                                "lists-table",
                                "lists-metadata"));
        List<String> javaOptions = new ArrayList<>(ShortLivedJvm.options());
        javaOptions.add("-XX:+ExitOnOutOfMemoryError");
        var amounts =
                new OverloadPlan.Amounts(2200, 100_000, 8, 40, 10, 150, 200, Duration.ofSeconds(1));
        var plan =
                new OverloadPlan(
                        scenarios,
                        1,
                        List.of(HttpProtocol.HTTP_1_1),
                        amounts,
                        javaOptions,
                        directory,
                        false,
                        Duration.ZERO);

        RunReport report = new OverloadRun(plan, System.err::println).run();

        assertThat(report.problems()).as(report.text()).isEmpty();
        assertThat(report.notes()).as("pods that did not fit").isEmpty();
        assertThat(report.rows()).hasSize(1 + scenarios.size());
        assertThat(directory).as("data of the ended server").isEmptyDirectory();
    }
}
