package io.leme.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the scenario with few keys, on a cluster of its own, because it crashes and restarts the
/// members.
@Tag("process")
class LargeStoreRunTest {
    @TempDir private Path directory;

    @Test
    void aLargeStoreHasFiguresForEveryStep() throws InterruptedException {
        List<String> progress = new ArrayList<>();
        Results results = run("large:1:8:2000", progress);

        assertThat(results.problems()).isEmpty();
        assertThat(results.samples())
                .singleElement()
                .satisfies(sample -> {
                    assertThat(sample.measurement().firstFailure()).isEmpty();
                    assertThat(sample.figures())
                            .containsKeys(Figure.RATE, Figure.P99, Figure.KEPT, Figure.MEMORY);
                    assertThat(sample.figures())
                            .containsKeys(Figure.READY, Figure.P99_BEFORE, Figure.P99_COMPACTING);
                    assertThat(sample.figures().get(Figure.COMPACTED)).isPositive();
                    assertThat(sample.figures().get(Figure.DISK)).isGreaterThan(2);
                });
        assertThat(progress).anyMatch(line -> line.contains("puts with a compaction: RSS"));
        assertThat(directory).as("data of ended servers").isEmptyDirectory();
    }

    private Results run(String scenario, List<String> progress) throws InterruptedException {
        var line = ComparisonTest.line("--rounds 1 --warm-up 100ms --duration 200ms", directory);
        List<ServerProgram> leme = List.of(ServerProgram.leme(ShortLivedJvm.options()));
        List<Scenario> one = List.of(Scenario.parse(scenario));
        var results = new ResultCollector(progress::add);
        new Comparison(line, leme, results).run(one, () -> {});
        return results.results("a test");
    }
}
