package io.leme.bench.compare;

import io.leme.testbed.cluster.LocalCluster;
import java.time.Duration;
import java.util.List;

/// Waits until clusters without load have finished the compactions and flushes that earlier load
/// has caused.
record IdleWait(List<LocalCluster> clusters, Duration timeout) {
    /// An idle member uses less, for heartbeats; a compaction uses a whole core.
    private static final double MAX_IDLE_CORES_PER_MEMBER = 0.04;

    private static final long CHECK_MILLIS = 500;

    void await() throws InterruptedException {
        if (clusters.isEmpty()) {
            return;
        }
        double maxCores =
                MAX_IDLE_CORES_PER_MEMBER * clusters.stream().mapToInt(LocalCluster::size).sum();
        double before = cpuSeconds();
        for (long check = 0; check < timeout.toMillis() / CHECK_MILLIS; check++) {
            Thread.sleep(CHECK_MILLIS);
            double now = cpuSeconds();
            if ((now - before) * 1000 / CHECK_MILLIS < maxCores) {
                return;
            }
            before = now;
        }
    }

    private double cpuSeconds() {
        return clusters.stream().mapToDouble(LocalCluster::cpuSeconds).sum();
    }
}
