package io.leme.bench.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.ShortLivedJvm;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("benchmark")
class HistoryRunTest {
    @TempDir private Path root;

    /// The reads fail if a list lacks pods, or a log changes.
    @Test
    void aTinyHistoryIsWrittenOnceAndReadThroughTheGateway() throws Exception {
        var plan = new HistoryPlan(10, 200, 10);
        var directory = new HistoryDirectory(root, ShortLivedJvm.options());

        WrittenHistory written = directory.prepare(plan, _ -> {});
        HistoryRun.Costs costs = new HistoryRun(0, 2).measure(directory, written);

        assertThat(written.lastRevision() - written.firstRevision()).isBetween(200L, 201L);
        assertThat(written.historyBytes() / 200).isBetween(2_300L, 3_500L);
        assertThat(costs.past().least()).isPositive();
        assertThat(directory.prepare(plan, _ -> {})).isEqualTo(written);
        assertThatThrownBy(() -> directory.prepare(new HistoryPlan(10, 300, 10), _ -> {}))
                .hasMessageContaining("has another history");
    }
}
