package io.leme.bench.compare;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ProcessGroup;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// A running cluster of a server program in a temporary directory, and connections to all members.
///
/// @param runs the number of loads that have run
public record ClusterUnderTest(
        ServerProgram program,
        ServerGroup servers,
        Connections connections,
        AtomicLong runs,
        Closer closer)
        implements AutoCloseable {
    /// A quota that never ends a run. etcd's default is 2 GB.
    public static final String LARGE_QUOTA = "--quota-backend-bytes=" + (100L << 30);

    /// The minimum; rounded up so that every member gets the same number.
    private static final int MIN_CONNECTIONS = 8;

    /// An idle member uses less, for heartbeats; a compaction uses a whole core.
    private static final double MAX_IDLE_CORES_PER_MEMBER = 0.04;

    private static final long IDLE_CHECK_MILLIS = 500;

    public static ClusterUnderTest start(
            ServerProgram program, int members, Network network, Path parent)
            throws IOException, InterruptedException {
        return Startup.run(closer -> {
            Path data = closer.add(DataDirectory.create(parent)).path();
            ServerGroup servers =
                    program.kind() == ServerProgram.Kind.GATEWAY
                            ? closer.add(
                                    UpCluster.start(
                                            program, members, data, network == Network.PROXIED))
                            : new ServerGroup.OfMembers(
                                    closer.add(
                                            LocalCluster.start(program, members, data, network)));
            int count = Math.ceilDiv(MIN_CONNECTIONS, members) * members;
            var connections = closer.add(Connections.open(servers.target(), count));
            return new ClusterUnderTest(program, servers, connections, new AtomicLong(), closer);
        });
    }

    /// The members of a bare store.
    public LocalCluster cluster() {
        return ((ServerGroup.OfMembers) servers).cluster();
    }

    /// Each load begins far after the requests of the previous one, so that it does not repeat
    /// their keys.
    public LoadDriver driver(Load load, Pace pace, Phases phases) {
        return new LoadDriver(load, pace, phases, runs.getAndIncrement() << 32);
    }

    /// Waits until clusters without load have finished the compactions and flushes that earlier
    /// load has caused.
    static void awaitIdle(List<ServerGroup> clusters, Duration timeout)
            throws InterruptedException {
        int members = clusters.stream().mapToInt(ServerGroup::size).sum();
        ProcessGroup all =
                () -> clusters.stream().flatMap(each -> each.processIds().stream()).toList();
        for (long ms = 0; members > 0 && ms < timeout.toMillis(); ms += IDLE_CHECK_MILLIS) {
            double before = all.cpuSeconds();
            Thread.sleep(IDLE_CHECK_MILLIS);
            double cores = (all.cpuSeconds() - before) * 1000 / IDLE_CHECK_MILLIS;
            if (cores < MAX_IDLE_CORES_PER_MEMBER * members) {
                return;
            }
        }
    }

    /// Stops the processes and deletes their data.
    @Override
    public void close() {
        closer.close();
    }
}
