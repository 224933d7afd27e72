package io.leme.bench.workloads;

import io.leme.bench.cluster.DataDirectory;
import io.leme.bench.cluster.LocalGateway;
import io.leme.bench.cluster.ProcessUsage;
import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.HttpConnector;
import io.leme.bench.http.HttpProtocol;
import io.leme.bench.http.KubeconfigFile;
import io.leme.bench.http.OutgoingRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Starts a new cluster, and creates Deployments in it, each when the one before is available.
///
/// @param resets test cases after the Deployments, each followed by a reset of the cluster
/// @param directory parent of the server's data
public record DeploymentRun(
        int nodes,
        int deployments,
        int replicas,
        int resets,
        List<String> javaOptions,
        Path directory) {

    private static final int CASE_REPLICAS = 3;
    private static final int TIMEOUT_SECONDS = 900;
    private static final double NANOS_PER_MILLI = 1e6;

    /// The measurements of one run.
    ///
    /// @param startMillis from the start of the process until its nodes are ready
    /// @param availableMillis of each Deployment, from sending it until all replicas are available
    /// @param resetMillis of each reset, from sending it until its answer
    /// @param cpuSeconds of the server, with its start
    /// @param peakBytes the most resident memory that the server had
    public record Times(
            double startMillis,
            List<Double> availableMillis,
            List<Double> resetMillis,
            double cpuSeconds,
            long peakBytes) {}

    public Times run(Consumer<String> progress) throws IOException, InterruptedException {
        Path data = DataDirectory.create(directory);
        long start = System.nanoTime();
        try (var server = LocalGateway.startWithStore(data, javaOptions, "--nodes=" + nodes)) {
            double startMillis = (System.nanoTime() - start) / NANOS_PER_MILLI;
            List<Double> available = deployAll(server.kubeconfig(), progress);
            List<Double> reset = resetAll(server.kubeconfig(), progress);
            long pid = server.processId();
            return new Times(
                    startMillis,
                    available,
                    reset,
                    ProcessUsage.of(pid).cpuSeconds(),
                    ProcessUsage.peakResidentBytes(pid));
        } finally {
            DataDirectory.delete(data);
        }
    }

    /// Creates the Deployments in a cluster that runs already, and leaves them there.
    ///
    /// @return the milliseconds until each was available
    public List<Double> deployAll(Path kubeconfig, Consumer<String> progress)
            throws IOException, InterruptedException {
        var connector = new HttpConnector(KubeconfigFile.read(kubeconfig), HttpProtocol.HTTP_2);
        List<Double> available = new ArrayList<>();
        for (int i = 0; i < deployments; i++) {
            try (HttpConnections connection = connector.open(1, 2)) {
                available.add(deploy(connection, "default", "web-" + i, replicas, progress));
            }
        }
        return available;
    }

    private List<Double> resetAll(Path kubeconfig, Consumer<String> progress)
            throws IOException, InterruptedException {
        if (resets == 0) {
            return List.of();
        }
        var connector = new HttpConnector(KubeconfigFile.read(kubeconfig), HttpProtocol.HTTP_2);
        List<Double> millis = new ArrayList<>();
        try (HttpConnections control = connector.open(1, 1)) {
            var cases = new ResetCases(control);
            cases.save();
            for (int i = 0; i < resets; i++) {
                cases.change(replicas + 1);
                try (HttpConnections connection = connector.open(1, 2)) {
                    deploy(connection, ResetCases.NAMESPACE, "app", CASE_REPLICAS, progress);
                }
                long start = System.nanoTime();
                cases.reset();
                millis.add((System.nanoTime() - start) / NANOS_PER_MILLI);
            }
        }
        return millis;
    }

    private static double deploy(
            HttpConnections connection,
            String namespace,
            String name,
            int replicas,
            Consumer<String> progress)
            throws IOException, InterruptedException {
        long start = System.nanoTime();
        String path = "/apis/apps/v1/namespaces/" + namespace + "/deployments";
        connection.call(OutgoingRequest.post(path, manifest(name, replicas))).await(201);
        var watch = new AvailabilityWatch(replicas);
        String query =
                "?watch=1&timeoutSeconds=%d&fieldSelector=metadata.name%%3D%s"
                        .formatted(TIMEOUT_SECONDS, name);
        connection.send(1, OutgoingRequest.get(path + query), watch);
        long end =
                watch.await(count ->
                        progress.accept("%s: %d of %d available".formatted(name, count, replicas)));
        return (end - start) / NANOS_PER_MILLI;
    }

    private static String manifest(String name, int replicas) {
        return """
        {"metadata":{"name":"%1$s"},"spec":{"replicas":%2$d,\
        "selector":{"matchLabels":{"app":"%1$s"}},\
        "template":{"metadata":{"labels":{"app":"%1$s"}},"spec":{"containers":[{"name":"web",\
        "image":"web:1","resources":{"requests":{"cpu":"100m","memory":"64Mi"}}}]}}}}\
        """
                .formatted(name, replicas);
    }
}
