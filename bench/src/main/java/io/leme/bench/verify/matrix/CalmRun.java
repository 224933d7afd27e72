package io.leme.bench.verify.matrix;

import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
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

/// Saturates three healthy members, and counts their reactions to faults that they do not have.
public record CalmRun(CommandLine line) implements BenchCommand {
    private static final List<String> REACTIONS =
            List.of(
                    "etcd_server_leader_changes_seen_total",
                    "leme_store_stepped_aside_total",
                    "leme_store_repairs_total");
    private static final int CONNECTIONS = 6;
    private static final int IN_FLIGHT = 256;
    private static final int KEYS = 100_000;
    private static final int VALUE_BYTES = 256;

    /// @return 0 if puts have succeeded, and each member reports that it has not reacted
    public int run() throws IOException, InterruptedException {
        Duration duration = line.seconds("--duration");
        int busyLoops = line.number("--busy-loops", 0, 1024);
        VictimRole distant = line.choice("--distant", VictimRole.class);
        Duration roundTrip = line.seconds("--round-trip");
        if (busyLoops == 0 && !roundTrip.isPositive()) {
            throw new IllegalArgumentException("--busy-loops or --round-trip must be above 0");
        }
        ServerProgram compacting =
                ServerProgram.leme(javaOptions())
                        .withLastFlags(line.all("--flag"))
                        .with("--auto-compaction-retention=1m");
        try (var data = DataDirectory.create(tempDirectory());
                var cluster = LocalCluster.start(compacting, 3, data.path(), Network.FAULTY)) {
            moveAway(cluster, distant, roundTrip);
            double[] before = REACTIONS.stream().mapToDouble(name -> sum(cluster, name)).toArray();
            System.out.println("Saturating three members for " + duration.toSeconds() + " s");
            Measurement puts = saturate(cluster, busyLoops, Phases.of(duration));
            String failure = puts.firstFailure().map(": "::concat).orElse("");
            System.out.printf(
                    "%.0f puts per second, %d failed%s%n",
                    puts.perSecond(), puts.failures(), failure);
            boolean calm = puts.operations() > 0;
            for (int i = 0; i < before.length; i++) {
                double count = sum(cluster, REACTIONS.get(i)) - before[i];
                String text =
                        Double.isNaN(count)
                                ? "a member does not report it"
                                : "%+.0f".formatted(count);
                System.out.println(REACTIONS.get(i) + ": " + text);
                calm &= count == 0;
            }
            Path logs = outputDirectory().resolve("calm");
            System.out.println(calm ? "Passed" : "Failed. Logs: " + data.copyLogsTo(logs));
            return calm ? 0 : 1;
        }
    }

    private static void moveAway(LocalCluster cluster, VictimRole distant, Duration roundTrip)
            throws InterruptedException {
        LocalMember leader = cluster.awaitLeader();
        LocalMember far = distant == VictimRole.LEADER ? leader : cluster.others(leader).getFirst();
        for (LocalMember near : cluster.others(far)) {
            cluster.link(far, near).setDelay(roundTrip.dividedBy(2));
            cluster.link(near, far).setDelay(roundTrip.dividedBy(2));
        }
    }

    private static Measurement saturate(LocalCluster cluster, int busyLoops, Phases phases)
            throws InterruptedException {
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
            return new LoadDriver(puts, new Pace.ClosedLoop(IN_FLIGHT), phases).run();
        }
    }

    /// NaN if a member does not report the metric.
    private static double sum(LocalCluster cluster, String metric) {
        return cluster.members().stream()
                .mapToDouble(member -> member.metric(metric).orElse(Double.NaN))
                .sum();
    }
}
