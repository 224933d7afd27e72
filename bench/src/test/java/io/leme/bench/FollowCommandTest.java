package io.leme.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.command.BenchCommands;
import io.leme.common.cli.CommandLine;
import io.leme.common.cli.UsageException;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.Results;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("process")
class FollowCommandTest {
    @Test
    void measuresLagCatchUpAndADeletion(@TempDir Path directory) throws Exception {
        ServerProgram leme = ServerProgram.leme(ShortLivedJvm.options());
        String flags =
                "follow --round-trip 2ms --rate 50 --value-bytes 300 --warm-up 0s --duration 300ms "
                        + "--fill-mib 1 --compaction-interval 500ms --delete-keys 3000 --temp-dir "
                        + directory;
        var line = CommandLine.parse(BenchCommands.BENCH, List.of(flags.split(" "))).check();
        var progress = new ArrayList<String>();

        Results results = new FollowCommand(line).measure(leme, leme, progress::add);

        assertThat(results.problems()).isEmpty();
        assertThat(results.samples()).allMatch(step -> step.measurement().failures() == 0);
        assertThat(results.scenarios())
                .containsExactly(
                        "no watcher",
                        "one watcher",
                        "catch-up",
                        "standby",
                        "deletion of 3,000 keys",
                        "equal hashes");
        assertThat(results.figures("standby")).contains(Figure.LAG_P99, Figure.SOURCE_CPU);
        assertThat(Figure.COMPACTIONS.over(results.samples()).median()).isPositive();
        assertThat(progress.get(1)).contains("no watcher", Figure.SOURCE_CPU.label());
        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--round-trip=-1s", "--duration=0s"})
    void aWrongFlagIsRefusedBeforeAnyServerStarts(String flag) {
        var line = CommandLine.parse(BenchCommands.BENCH, List.of("follow", flag)).check();
        ServerProgram broken = ServerProgram.etcd("broken", "false");

        assertThatThrownBy(() -> new FollowCommand(line).measure(broken, broken, _ -> {}))
                .isInstanceOfAny(UsageException.class, IllegalArgumentException.class);
    }
}
