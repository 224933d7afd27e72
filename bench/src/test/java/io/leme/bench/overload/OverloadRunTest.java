package io.leme.bench.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.BenchLines;
import io.leme.common.cli.CommandLine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class OverloadRunTest {
    private static final List<String> SCENARIOS =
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
                    "lists-metadata");

    @TempDir private Path directory;

    @Test
    void aSmallServerSurvivesEveryOverloadAndServesTheOrdinaryUser() throws Exception {
        String words =
                "overload --rounds=1 --http=1.1 --heap=default --scenarios="
                        + String.join(",", SCENARIOS);
        CommandLine line = BenchLines.of(words, directory, "-XX:+ExitOnOutOfMemoryError");
        var amounts =
                new ScenarioRounds.Amounts(
                        2200, 100_000, 8, 40, 10, 150, 200, Duration.ofSeconds(1));

        int status = new OverloadRun(line, amounts, false).run();

        String report = Files.readString(directory.resolve("overload.txt"));
        assertThat(status).as(report).isZero();
        assertThat(report).doesNotContain("pods fit").containsSubsequence(SCENARIOS);
        assertThat(directory.resolve("servers")).as("data of the ended server").isEmptyDirectory();
    }
}
