package io.leme.bench.verify.matrix;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.LocalMember;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Saturates three healthy members, and counts their reactions to faults that they do not have.
///
/// @param roundTrip between the distant member and the others
public record CalmRun(
        ServerProgram store,
        Duration duration,
        int busyLoops,
        VictimRole distant,
        Duration roundTrip) {
    private static final List<String> REACTIONS =
            List.of(
                    "etcd_server_leader_changes_seen_total",
                    "leme_store_stepped_aside_total",
                    "leme_store_repairs_total");
    private static final int CONNECTIONS = 6;
    private static final int IN_FLIGHT = 256;
    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 256;

    /// @return whether puts have succeeded, and each member reports that it has not reacted
    public boolean run(Path directory, Path output, Consumer<String> report)
            throws IOException, InterruptedException {
        ServerProgram compacting = store.with("--auto-compaction-retention=1m");
        try (var data = DataDirectory.create(directory);
                var cluster = LocalCluster.start(compacting, 3, data.path(), Network.FAULTY)) {
            moveAway(cluster);
            double[] before = REACTIONS.stream().mapToDouble(name -> sum(cluster, name)).toArray();
            report.accept("Saturating three members for " + duration.toSeconds() + " s");
            Measurement puts = saturate(cluster);
            report.accept(
                    "%.0f puts per second, %d failed%s"
                            .formatted(
                                    puts.perSecond(),
                                    puts.failures(),
                                    puts.firstFailure().map(": "::concat).orElse("")));
            boolean calm = puts.operations() > 0;
            for (int i = 0; i < before.length; i++) {
                double count = sum(cluster, REACTIONS.get(i)) - before[i];
                report.accept(
                        REACTIONS.get(i)
                                + ": "
                                + (Double.isNaN(count)
                                        ? "a member does not report it"
                                        : "%+.0f".formatted(count)));
                calm &= count == 0;
            }
            report.accept(
                    calm ? "Passed" : "Failed. Logs: " + data.copyLogsTo(output.resolve("calm")));
            return calm;
        }
    }

    private void moveAway(LocalCluster cluster) throws InterruptedException {
        LocalMember leader = cluster.awaitLeader();
        LocalMember far = distant == VictimRole.LEADER ? leader : cluster.others(leader).getFirst();
        for (LocalMember near : cluster.others(far)) {
            cluster.link(far, near).setDelay(roundTrip.dividedBy(2));
            cluster.link(near, far).setDelay(roundTrip.dividedBy(2));
        }
    }

    private Measurement saturate(LocalCluster cluster) throws InterruptedException {
        try (var closer = new Closer()) {
            for (int i = 0; i < busyLoops; i++) {
                Thread.ofPlatform()
                        .name("busy-loop")
                        .start(() -> {
                            while (!closer.isClosed()) {
                                // Without a hint to the processor, which would give way to other
                                // threads.
                            }
                        });
            }
            var connections = closer.add(Connections.open(cluster.target(), CONNECTIONS));
            Load puts = Loads.put(connections, new KeyGenerator("calm/", KEYS, VALUE_BYTES));
            return new LoadDriver(
                            puts,
                            new Pace.ClosedLoop(IN_FLIGHT),
                            new Phases(Duration.ZERO, duration))
                    .run();
        }
    }

    /// NaN if a member does not report the metric.
    private static double sum(LocalCluster cluster, String metric) {
        return cluster.members().stream()
                .mapToDouble(member -> member.metric(metric).orElse(Double.NaN))
                .sum();
    }
}
