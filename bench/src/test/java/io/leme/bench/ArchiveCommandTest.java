package io.leme.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.Sample;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class ArchiveCommandTest {
    @Test
    void measuresANewArchiveAndRefusesAUsedOne(@TempDir Path root) throws Exception {
        String flags = "archive --rate 20 --value-bytes 300 --warm-up 0s --duration 1s";
        var words = new ArrayList<>(List.of(flags.split(" ")));
        words.addAll(List.of("--temp-dir=" + root, "--archive-url=" + root.resolve("archive")));
        var command = new ArchiveCommand(CommandLine.parse(BenchCommands.BENCH, words).check());
        ServerProgram store = ServerProgram.leme(ShortLivedJvm.options());

        Sample sample = command.measure(store, 1);

        assertThat(sample.measurement().operations()).isPositive();
        assertThat(sample.figures().get(Figure.LONGEST_LAG)).isPositive();
        assertThatThrownBy(() -> command.measure(store, 1))
                .hasMessageContaining("has an archive already");
    }
}
