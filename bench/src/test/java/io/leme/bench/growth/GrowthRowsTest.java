package io.leme.bench.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.bench.ShortLivedJvm;
import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Programs;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.ServerSource;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
@Tag("benchmark")
class GrowthRowsTest {
    @TempDir Path directory;

    /// Uses etcd, because it starts sooner and its answers are the reference.
    @Test
    void everyRowOfTheStoreCanBeRepeated() throws Exception {
        Programs.require("etcd");
        var etcd = ServerProgram.etcd("etcd", "etcd");
        repeatEach(StoreGrowth.ROWS, StoreGrowth.contender(etcd, directory));
    }

    @Test
    void everyRowOfTheApiServerCanBeRepeated() throws Exception {
        var up = new ServerSource.Up(directory, ShortLivedJvm.options());
        repeatEach(ApiGrowth.ROWS, ApiGrowth.contender("leme", up, _ -> {}));
    }

    private static <C> void repeatEach(List<GrowthRow<C>> rows, GrowthRun.Contender<C> contender)
            throws Exception {
        for (GrowthRow<C> row : rows) {
            try (var closer = new Closer()) {
                var operation =
                        row.setUp().at(contender.startup().start(closer), row.scaledTo(1).size());
                assertThat(operation.nanos()).as(row.name()).isPositive();
                assertThat(operation.nanos()).as(row.name()).isPositive();
            }
        }
    }
}
