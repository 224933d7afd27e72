package io.leme.bench.compare;

import io.leme.bench.cluster.DataDirectory;
import io.leme.bench.cluster.LocalCluster;
import io.leme.bench.cluster.ServerProgram;
import io.leme.bench.load.Connections;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/// A running cluster of a server program, with the connections and the workload of one scenario.
record ClusterUnderTest(
        ServerProgram program,
        LocalCluster cluster,
        Connections connections,
        Workload workload,
        Path directory)
        implements AutoCloseable {
    /// The minimum; rounded up so that every member gets the same number.
    private static final int MIN_CONNECTIONS = 8;

    /// Starts a cluster in an empty directory below `parent`.
    ///
    /// @param progress receives messages about long steps
    static ClusterUnderTest start(
            ServerProgram program, Scenario scenario, Path parent, Consumer<String> progress)
            throws IOException, InterruptedException {
        Path directory = DataDirectory.create(parent);
        try {
            int members = scenario.members();
            ServerProgram started = withQuota(scenario, program);
            LocalCluster cluster =
                    scenario.kind().isProduction()
                            ? LocalCluster.startBehindProxies(started, members, directory, true)
                            : LocalCluster.start(started, members, directory);
            int perMember = (MIN_CONNECTIONS + members - 1) / members;
            Connections connections = Connections.open(cluster.target(), perMember * members);
            return new ClusterUnderTest(
                    program,
                    cluster,
                    connections,
                    Workloads.of(scenario, cluster, connections, progress),
                    directory);
        } catch (IOException | InterruptedException | RuntimeException e) {
            DataDirectory.delete(directory);
            throw e;
        }
    }

    /// The same cluster with the prepared workload of a scenario that shares it. Only the original
    /// is closed.
    ClusterUnderTest preparedFor(Scenario scenario, Consumer<String> progress)
            throws InterruptedException {
        Workload next = Workloads.of(scenario, cluster, connections, progress);
        next.prepare();
        return new ClusterUnderTest(program, cluster, connections, next, directory);
    }

    /// Raises the quota for large stores and large values, because etcd's default is 2 GB.
    private static ServerProgram withQuota(Scenario scenario, ServerProgram program) {
        return scenario.kind() == ScenarioKind.LARGE || scenario.kind().isProduction()
                ? program.with("--quota-backend-bytes=" + LargeStoreWorkload.QUOTA_BYTES)
                : program;
    }

    /// Ends the processes and deletes their data.
    @Override
    public void close() throws IOException {
        workload.close();
        connections.close();
        cluster.close();
        DataDirectory.delete(directory);
    }
}
