package io.leme.bench.workloads;

import io.leme.testbed.cluster.LocalApiServer;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.http.WatchLines;
import io.leme.testbed.report.Figure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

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
    private static final Pattern AVAILABLE = Pattern.compile("\"availableReplicas\":(\\d+)");
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(2);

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
        try (var server = LocalApiServer.up(directory, javaOptions, "--nodes=" + nodes)) {
            return new Times(
                    server.startFigures().getOrDefault(Figure.READY, 0.0),
                    deployAll(server.endpoint(), progress),
                    resetAll(server.endpoint(), progress),
                    server.cpuSeconds(),
                    server.peakResidentBytes());
        }
    }

    /// Creates the Deployments in a cluster that runs already, and leaves them there.
    ///
    /// @return the milliseconds until each was available
    public List<Double> deployAll(ApiEndpoint endpoint, Consumer<String> progress)
            throws IOException, InterruptedException {
        var connector = new HttpConnector(endpoint, HttpProtocol.HTTP_2);
        List<Double> available = new ArrayList<>();
        for (int i = 0; i < deployments; i++) {
            try (HttpConnections connection = connector.open(1, 2)) {
                available.add(deploy(connection, "default", "web-" + i, replicas, progress));
            }
        }
        return available;
    }

    private List<Double> resetAll(ApiEndpoint endpoint, Consumer<String> progress)
            throws IOException, InterruptedException {
        if (resets == 0) {
            return List.of();
        }
        var connector = new HttpConnector(endpoint, HttpProtocol.HTTP_2);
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
        var watch = new WatchLines();
        String query =
                "?watch=1&timeoutSeconds=%d&fieldSelector=metadata.name%%3D%s"
                        .formatted(TIMEOUT_SECONDS, name);
        connection.send(1, OutgoingRequest.get(path + query), watch);
        var available = new AtomicInteger();
        Predicate<String> isComplete =
                event -> {
                    AVAILABLE
                            .matcher(event)
                            .results()
                            .forEach(found -> available.set(Integer.parseInt(found.group(1))));
                    return available.get() == replicas;
                };
        while (!watch.await(isComplete, PROGRESS_INTERVAL)) {
            progress.accept("%s: %d of %d available".formatted(name, available.get(), replicas));
        }
        return (System.nanoTime() - start) / NANOS_PER_MILLI;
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

    /// The requests of test cases that each begin with the same saved cluster.
    record ResetCases(HttpConnections connection) {
        static final String NAMESPACE = "case";

        private static final String GROUP = "simulation.leme.io/v1alpha1";
        private static final String OBJECTS = "/api/v1/namespaces/" + NAMESPACE;
        private static final int CONFIG_MAPS = 10;

        void save() throws IOException, InterruptedException {
            control("clustersnapshots", "ClusterSnapshot");
        }

        void reset() throws IOException, InterruptedException {
            control("clusterresets", "ClusterReset");
        }

        /// Creates a namespace with config maps and a Service, and scales the first saved
        /// Deployment.
        void change(int replicas) throws IOException, InterruptedException {
            create("/api/v1/namespaces", "{'metadata':{'name':'%s'}}".formatted(NAMESPACE));
            for (int i = 0; i < CONFIG_MAPS; i++) {
                create(OBJECTS + "/configmaps", "{'metadata':{'name':'map-%d'}}".formatted(i));
            }
            create(
                    OBJECTS + "/services",
                    "{'metadata':{'name':'app'},'spec':{'selector':{'app':'app'},"
                            + "'ports':[{'port':80}]}}");
            String path = "/apis/apps/v1/namespaces/default/deployments/web-0";
            String patch = "{\"spec\":{\"replicas\":%d}}".formatted(replicas);
            connection.call(OutgoingRequest.mergePatch(path, patch)).await(200);
        }

        private void control(String resource, String kind)
                throws IOException, InterruptedException {
            create(
                    "/apis/" + GROUP + "/" + resource,
                    "{'apiVersion':'%s','kind':'%s','metadata':{'name':'bench'}}"
                            .formatted(GROUP, kind));
        }

        /// @param object JSON with single quotes
        private void create(String path, String object) throws IOException, InterruptedException {
            connection.call(OutgoingRequest.post(path, object.replace('\'', '"'))).await(201);
        }
    }
}
