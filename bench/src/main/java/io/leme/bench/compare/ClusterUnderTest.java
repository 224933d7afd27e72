package io.leme.bench.compare;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.load.Connections;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/// A running cluster of a server program, with the connections and the workload of one scenario.
record ClusterUnderTest(
        ServerProgram program,
        LocalCluster cluster,
        Connections connections,
        Workload workload,
        Closer closer)
        implements AutoCloseable {
    /// The minimum; rounded up so that every member gets the same number.
    private static final int MIN_CONNECTIONS = 8;

    /// Starts a cluster in a temporary directory below `parent`.
    ///
    /// @param usual the network to use, unless the scenario has its own
    static ClusterUnderTest start(
            ServerProgram program,
            Scenario scenario,
            Network usual,
            Path parent,
            Consumer<String> progress)
            throws IOException, InterruptedException {
        int size = scenario.members();
        Network network = networkOf(scenario.kind(), usual);
        return Startup.run(closer -> {
            Path data = closer.add(DataDirectory.create(parent)).path();
            var cluster =
                    closer.add(
                            LocalCluster.start(withQuota(scenario, program), size, data, network));
            int count = Math.ceilDiv(MIN_CONNECTIONS, size) * size;
            var connections = closer.add(Connections.open(cluster.target(), count));
            var workload = closer.add(Workloads.of(scenario, cluster, connections, progress));
            return new ClusterUnderTest(program, cluster, connections, workload, closer);
        });
    }

    private static Network networkOf(ScenarioKind kind, Network usual) {
        if (kind.isProduction()) {
            return Network.PROXIED;
        }
        return kind == ScenarioKind.REST_PUT ? Network.TLS : usual;
    }

    /// The same cluster with the prepared workload of a scenario that shares it. Only the original
    /// is closed.
    ClusterUnderTest preparedFor(Scenario scenario, Consumer<String> progress)
            throws IOException, InterruptedException {
        Workload next = Workloads.of(scenario, cluster, connections, progress);
        next.prepare();
        return new ClusterUnderTest(program, cluster, connections, next, closer);
    }

    /// Raises the quota for large stores and large values, because etcd's default is 2 GB.
    private static ServerProgram withQuota(Scenario scenario, ServerProgram program) {
        return scenario.kind() == ScenarioKind.LARGE || scenario.kind().isProduction()
                ? program.with("--quota-backend-bytes=" + LargeStoreWorkload.QUOTA_BYTES)
                : program;
    }

    /// Stops the processes and deletes their data.
    @Override
    public void close() {
        closer.close();
    }
}
