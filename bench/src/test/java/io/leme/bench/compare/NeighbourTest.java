package io.leme.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.common.lifecycle.Closer;
import io.leme.fixtures.Programs;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.Meter;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NeighbourTest {
    @Test
    void besideAloneRunsEveryNeighbourOnTheSameClusters() {
        List<Scenario> all = Scenario.parseAll(List.of("beside"));

        assertThat(all).extracting(Scenario::neighbour).containsExactly(Neighbour.values());
        assertThat(all).extracting(Scenario::title).doesNotHaveDuplicates();
        assertThat(Comparison.groups(all)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"beside:", "beside:0:50", "beside:large_puts"})
    void anUnknownNeighbourIsRejectedWithTheKnownOnes(String text) {
        assertThatThrownBy(() -> Scenario.parse(text)).hasMessageContaining("large-puts");
    }

    @Test
    @Tag("process")
    @Tag("benchmark")
    void etcdAnswersEveryJob(@TempDir Path directory) throws Exception {
        Programs.require("etcd");
        var etcd = ServerProgram.etcd("etcd", "etcd");
        try (var cluster = LocalCluster.start(etcd, 1, directory, LocalCluster.Network.PLAIN);
                var connections = Connections.open(cluster.target(), 1);
                var closer = new Closer()) {
            for (Neighbour each : EnumSet.complementOf(EnumSet.of(Neighbour.NOBODY))) {
                var job = GrpcLoad.of(connections, each.prepare(connections, closer));
                assertThat(FixedCountRun.of(job, 2, 1).measure(Meter.NONE).firstFailure())
                        .as(each.word())
                        .isEmpty();
            }
        }
    }
}
