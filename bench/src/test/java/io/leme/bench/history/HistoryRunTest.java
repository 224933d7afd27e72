package io.leme.bench.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.bench.BenchLines;
import java.nio.file.Path;
import java.util.List;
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
        String tiny = "history --pods=10 --changes=200 --turnover=10 --warm-up=0 --rounds=2";

        String output =
                BenchLines.output(
                        new HistoryRun(BenchLines.of(tiny + " --keep=" + root, root))::run);

        assertThat(output).containsPattern("list at a past moment, ms +[\\d.]*[1-9]");
        var directory = new HistoryDirectory(root, List.of("-XX:+NoServerStartsWithThis"));
        WrittenHistory written = directory.prepare(new WrittenHistory.Size(10, 200, 10));
        assertThat(written.lastRevision() - written.firstRevision()).isBetween(200L, 201L);
        assertThat(written.historyBytes() / 200).isBetween(2_300L, 3_500L);
        assertThatThrownBy(() -> directory.prepare(new WrittenHistory.Size(10, 300, 10)))
                .hasMessageContaining("has another history");
    }
}
