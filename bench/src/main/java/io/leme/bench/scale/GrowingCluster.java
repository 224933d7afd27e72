package io.leme.bench.scale;

import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ProcessGroup;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.report.ResultCollector;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/// Adds pods and nodes to a cluster, and measures it under its steady load.
final class GrowingCluster {
    private static final int FILL_CONNECTIONS = 4;
    private static final int CREATES_IN_FLIGHT = 64;
    private static final int STARTING_KUBELETS = 16;

    private final CommandLine line;
    private final ApiServer server;
    private final ResourceMeter used;
    private final ClusterClient admin;
    private final PodSlots slots;
    private final Map<Integer, KubeletClient> kubelets = new ConcurrentSkipListMap<>();

    GrowingCluster(CommandLine line, ApiServer server, ClusterClient admin, PodSlots slots) {
        this.line = line;
        this.server = server;
        this.used = new ResourceMeter(server);
        this.admin = admin;
        this.slots = slots;
    }

    /// Grows to so many nodes, and measures.
    ResultCollector step(int nodes) throws InterruptedException {
        var found = new ResultCollector(_ -> {});
        if (!line.isOn("--pods-only")) {
            found.count("nodes", nodes);
        }
        found.count("pods", (long) nodes * slots.podsPerNode());
        admin.observe(
                found,
                server,
                () -> {
                    fill(nodes, found);
                    if (!line.isOn("--pods-only")) {
                        startKubelets(nodes, found);
                        measure(found);
                    }
                });
        ClusterClient.addMemory(found, "driver", ProcessGroup.DRIVER);
        return found;
    }

    /// Whether all pods and kubelets of so many nodes are there.
    boolean hasGrownTo(int nodes) {
        return slots.nodes() == nodes && (line.isOn("--pods-only") || kubelets.size() == nodes);
    }

    /// Creates the pods with one write each: bound, and without a status.
    private void fill(int nodes, ResultCollector found) throws IOException, InterruptedException {
        int first = slots.size();
        int count = nodes * slots.podsPerNode() - first;
        try (var closer = new Closer()) {
            List<ClusterClient> clients = new ArrayList<>();
            while (clients.size() < FILL_CONNECTIONS) {
                clients.add(closer.add(admin.as("", "")));
            }
            used.start();
            admin.forEach(
                    "pods",
                    count,
                    CREATES_IN_FLIGHT,
                    i ->
                            clients.get(i % FILL_CONNECTIONS)
                                    .call(
                                            ClusterCall.CREATE_POD,
                                            slots.create(first + i),
                                            System.nanoTime()));
            used.stop();
        }
        slots.filled(nodes);
        found.measure("filling, pods/s", count / used.seconds());
        if (!server.processIds().isEmpty()) {
            found.measure("filling, server CPU ms/pod", used.cpuSeconds() * 1000 / count);
        }
    }

    private void startKubelets(int nodes, ResultCollector found)
            throws IOException, InterruptedException {
        int first = kubelets.size();
        long start = System.nanoTime();
        admin.forEach(
                "nodes",
                nodes - first,
                STARTING_KUBELETS,
                i -> kubelets.put(first + i, new KubeletClient(admin, slots, first + i)));
        found.measure(
                "starting kubelets, nodes/s", (nodes - first) * 1e9 / (System.nanoTime() - start));
        found.count(
                "watches", 1 + kubelets.values().stream().mapToLong(KubeletClient::watches).sum());
    }

    private void measure(ResultCollector found) throws IOException, InterruptedException {
        Duration ramp = line.seconds("--ramp");
        Duration length = ramp.plus(line.seconds("--duration"));
        try (var load = new SteadyLoad(admin, slots, List.copyOf(kubelets.values()))) {
            admin.progress().accept("  steady load for %d s".formatted(length.toSeconds()));
            admin.seen().measureFrom(System.nanoTime() + ramp.toNanos());
            load.start(line, length);
            Thread.sleep(ramp);
            used.start();
            Thread.sleep(length.minus(ramp));
            used.stop();
            if (!server.processIds().isEmpty()) {
                found.measure("steady, server processors", used.cpuSeconds() / used.seconds());
            }
            found.measure("steady, driver processors", used.driverSeconds() / used.seconds());
            load.drain();
            admin.seen().awaitEvents();
        }
    }
}
