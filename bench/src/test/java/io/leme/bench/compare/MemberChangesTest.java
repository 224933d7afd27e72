package io.leme.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.ShortLivedJvm;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import io.leme.testbed.report.Sample;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the scenarios with few changes of the leader, on three members of Leme.
@Tag("process")
@Tag("cluster")
@Tag("benchmark")
class MemberChangesTest {
    @TempDir private Path directory;

    @Test
    void putsSucceedAfterEachKillOfTheLeader() throws InterruptedException {
        Results results = run("failover:3:200:2", text -> {});

        Sample sample = onlySample(results);
        assertThat(sample.measurement().operations()).isPositive();
        assertThat(sample.figures()).containsKeys(Figure.FAILED_PUTS, Figure.MEMORY);
        assertThat(sample.figures().get(Figure.GAP))
                .isPositive()
                .isLessThanOrEqualTo(sample.figures().get(Figure.LONGEST_GAP));
        assertThat(directory).as("data of ended servers").isEmptyDirectory();
    }

    @Test
    void everyCallOfMoveLeaderIsCounted() throws InterruptedException {
        Results results = run("move-leader:3:200:2", text -> {});

        Sample sample = onlySample(results);
        assertThat(sample.figures()).containsEntry(Figure.CALLS, 2.0);
        assertThat(sample.measurement().operations() + sample.measurement().failures())
                .isEqualTo(2);
        assertThat(sample.figures())
                .containsKeys(Figure.SUCCEEDED, Figure.P99, Figure.LONGEST_GAP, Figure.FAILED_PUTS);
        assertThat(directory).as("data of ended servers").isEmptyDirectory();
    }

    @Test
    void anInterruptedFailoverLeavesNoData() {
        Consumer<String> interrupting =
                text -> {
                    if (text.contains("killed leader")) {
                        Thread.currentThread().interrupt();
                    }
                };

        assertThatThrownBy(() -> run("failover:3:200:2", interrupting))
                .isInstanceOf(InterruptedException.class);
        assertThat(directory).isEmptyDirectory();
    }

    private static Sample onlySample(Results results) {
        assertThat(results.problems()).isEmpty();
        assertThat(results.samples()).hasSize(1);
        return results.samples().getFirst();
    }

    private Results run(String scenario, Consumer<String> progress) throws InterruptedException {
        var line = ComparisonTest.line("--rounds 1 --warm-up 0s --duration 200ms", directory);
        var results = new ResultCollector(progress);
        new Comparison(line, List.of(ServerProgram.leme(ShortLivedJvm.options())), results)
                .run(List.of(Scenario.parse(scenario)), () -> {});
        return results.results("a test");
    }
}
