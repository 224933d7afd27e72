package io.leme.bench.stages;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.stages.StageResults.StageCost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StageResultsTest {
    private static final StageResults EARLIER =
            new StageResults(
                    "old",
                    Map.of(
                            PathStage.FAN_OUT,
                            new StageCost(10, 1, 100.0),
                            PathStage.DECODE,
                            new StageCost(20, 1, 5000.0)));

    @Test
    void readsWhatItWrites(@TempDir Path root) throws IOException {
        assertThat(StageResults.read(Files.writeString(root.resolve("file"), EARLIER.json())))
                .isEqualTo(EARLIER);
    }

    @Test
    void aStageOfMachinesHasNoAllocation(@TempDir Path root) throws IOException {
        var results = new StageResults("", Map.of(PathStage.KEY_JVM, new StageCost(5, 1, null)));

        var read = StageResults.read(Files.writeString(root.resolve("file"), results.json()));

        assertThat(results.changesSince(read)).containsPattern("error\\) +- +-");
    }

    @Test
    void skipsTheStagesOfOtherReleases(@TempDir Path root) throws IOException {
        Path file =
                Files.writeString(root.resolve("file"), EARLIER.json().replace("decode", "other"));

        assertThat(StageResults.read(file).costs()).containsOnlyKeys(PathStage.FAN_OUT);
    }

    @Test
    void comparesInTheOrderOfThePathAndMarksChangesWithinTheError() {
        var now =
                new StageResults(
                        "new",
                        Map.of(
                                PathStage.FAN_OUT,
                                new StageCost(12, 1, 164.0),
                                PathStage.LOG,
                                new StageCost(1, 0, 0.0),
                                PathStage.DECODE,
                                new StageCost(15, 1, 3000.0)));

        assertThat(now.changesSince(EARLIER))
                .isEqualToNormalizingWhitespace(
                        """
                        baseline: old
                        stage    baseline, us  change               baseline, B  change
                        decode   20.0 +- 1.00  -25%                 5,000        -2,000 B
                        log      -             -                    -            -
                        fan-out  10.0 +- 1.00  +20% (within error)  100          +64 B
                        """);
    }

    @Test
    void addsUpTheStagesOfAKeysPutOnlyIfItHasAll() {
        var port = new StageCost(20, 1, null);
        var all =
                Map.of(
                        PathStage.KEY_PORT,
                        port,
                        PathStage.KEY_PUT,
                        new StageCost(3, 1, 100.0),
                        PathStage.KEY_MEMBERS,
                        new StageCost(50, 1, null),
                        PathStage.KEY_JVM,
                        new StageCost(5, 1, null));

        assertThat(new StageResults("", all).table()).contains("a key's put, in 75.0 us");
        assertThat(new StageResults("", Map.of(PathStage.KEY_PORT, port)).table())
                .doesNotContain("cover");
    }
}
