package io.leme.launcher.process.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.fixtures.Programs;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Workloads on `leme up --nodes 3`, with `kubectl` only.
@Tag("process")
class KubectlWorkloadsTest {
    @Test
    void workloadsOfEachKindEndAsOnARealCluster(@TempDir Path folder) throws Exception {
        Programs.require("kubectl");
        try (var cluster = UpWithNodes.start(folder)) {
            cluster.tell("workloads.txt", Map.of("schedule", "0 3 * * *", "time-scale", "86400"));
            cluster.tell("teardown.txt", Map.of());

            assertThat(cluster.complaints()).isEmpty();
        }
    }
}
