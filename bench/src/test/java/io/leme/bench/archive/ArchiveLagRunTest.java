package io.leme.bench.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.ShortLivedJvm;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
class ArchiveLagRunTest {
    @TempDir private Path root;

    @Test
    void measuresANewArchiveAndRefusesAUsedOne() throws Exception {
        var phases = new Phases(Duration.ZERO, Duration.ofSeconds(1));
        var run = new ArchiveLagRun(1, new Pace.OpenLoop(20, 10), 300, phases);
        ServerProgram store = ServerProgram.leme(ShortLivedJvm.options());
        String url = root.resolve("archive").toString();

        ArchiveLagRun.Result result = run.measure(store, url, root, _ -> {});

        assertThat(result.puts().operations()).isPositive();
        assertThat(result.lagMillis(100)).isPositive();
        assertThatThrownBy(() -> run.measure(store, url, root, _ -> {}))
                .hasMessageContaining("has an archive already");
    }
}
