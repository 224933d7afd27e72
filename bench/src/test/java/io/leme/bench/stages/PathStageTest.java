package io.leme.bench.stages;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.VerboseMode;

final class PathStageTest {
    @ParameterizedTest
    @EnumSource
    void selectsOneBenchmarkAndOneValueOfEachParameter(PathStage stage) {
        var options = stage.options().build();
        var silent = OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT);

        var found = BenchmarkList.defaultList().find(silent, options.getIncludes(), List.of());

        assertThat(found).hasSize(1);
        assertThat(found.first().getParams().get().keySet())
                .allSatisfy(name -> assertThat(options.getParameter(name).get()).hasSize(1));
    }

    @Test
    void theHelpListsAllStagesInOrder() {
        assertThat(
                        CommandLine.parse(BenchCommands.BENCH, List.of("stages"))
                                .flag("--stages")
                                .help())
                .containsSubsequence(
                        Stream.of(PathStage.values()).map(PathStage::toString).toList());
    }

    @Tag("process")
    @Tag("benchmark")
    @ParameterizedTest
    @CsvSource({"PARSE, 100, 2000", "DELIVER, 2000, 15000"})
    void reportsTheAllocationOfOneOperationWithoutItsSetup(
            PathStage stage, double minBytes, double maxBytes, @TempDir Path root)
            throws Exception {
        var runner = new StageRunner(Duration.ofMillis(300), Duration.ofMillis(100), root, root);

        assertThat(runner.measure(stage).get(stage).allocatedBytes()).isBetween(minBytes, maxBytes);
    }
}
