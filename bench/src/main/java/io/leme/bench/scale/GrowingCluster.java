package io.leme.bench.scale;

import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ProcessGroup;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Adds pods and nodes to a cluster, and measures it under its steady load.
final class GrowingCluster {
    /// After which events that are still owed count as missed.
    static final Duration LONGEST_SILENCE = Duration.ofSeconds(10);

    private static final int FILL_CONNECTIONS = 4;
    private static final int CREATES_IN_FLIGHT = 64;
    private static final int STARTING_KUBELETS = 16;

    private final ClientLoop loop;
    private final ScalePlan plan;
    private final ApiServer server;
    private final ResourceMeter used;
    private final PodSlots slots;
    private final Consumer<String> progress;
    private final Map<Integer, KubeletClient> kubelets = new TreeMap<>();

    GrowingCluster(
            ClientLoop loop,
            ScalePlan plan,
            ApiServer server,
            PodSlots slots,
            Consumer<String> progress) {
        this.loop = loop;
        this.plan = plan;
        this.server = server;
        this.used = new ResourceMeter(server);
        this.slots = slots;
        this.progress = progress;
    }

    /// Grows to so many nodes, and measures.
    Findings step(int nodes) throws InterruptedException {
        var found = new Findings();
        if (!plan.podsOnly()) {
            found.count("nodes", nodes);
        }
        found.count("pods", (long) nodes * slots.podsPerNode());
        try {
            fill(nodes, found);
            if (!plan.podsOnly()) {
                startKubelets(nodes, found);
                measure(found);
            }
        } catch (CallFailure failure) {
            loop.execute(() -> loop.observations().failed(failure));
        }
        found.add(loop.takeObservations());
        found.memory("server", server);
        found.memory("driver", ProcessGroup.DRIVER);
        return found;
    }

    /// Whether all pods and kubelets of so many nodes are there.
    boolean hasGrownTo(int nodes) throws InterruptedException {
        return slots.nodes() == nodes && (plan.podsOnly() || loop.get(kubelets::size) == nodes);
    }

    /// Creates the pods with one write each: bound, and without a status.
    private void fill(int nodes, Findings found) throws InterruptedException {
        int first = slots.size();
        int count = nodes * slots.podsPerNode() - first;
        List<ApiConnection> connections = new ArrayList<>();
        try {
            for (int i = 0; i < FILL_CONNECTIONS; i++) {
                connections.add(loop.await(() -> loop.connect(Map.of())));
            }
            used.start();
            loop.forEach(
                    "pods",
                    count,
                    CREATES_IN_FLIGHT,
                    i -> create(connections.get(i % FILL_CONNECTIONS), first + i));
            slots.filled(nodes);
            used.stop();
            found.measure("filling, pods/s", count / used.seconds());
            if (!server.processIds().isEmpty()) {
                found.measure("filling, server CPU ms/pod", used.cpuSeconds() * 1000 / count);
            }
        } finally {
            connections.forEach(ApiConnection::close);
        }
    }

    private CompletableFuture<?> create(ApiConnection connection, int slot) {
        ClusterDeployment deployment = slots.deployment(slot);
        byte[] pod = deployment.pods().protobuf(slots.pod(slot), slots.node(slot));
        return connection.call(
                ClusterCall.CREATE_POD,
                OutgoingRequest.protobuf(HttpMethod.POST, deployment.namespace().pods(), pod),
                System.nanoTime());
    }

    private void startKubelets(int nodes, Findings found) throws InterruptedException {
        int first = kubelets.size();
        long start = System.nanoTime();
        loop.forEach("nodes", nodes - first, STARTING_KUBELETS, i -> startKubelet(first + i));
        found.measure(
                "starting kubelets, nodes/s", (nodes - first) * 1e9 / (System.nanoTime() - start));
        found.count(
                "watches", 1 + kubelets.values().stream().mapToLong(KubeletClient::watches).sum());
    }

    private CompletableFuture<?> startKubelet(int node) {
        List<ClusterDeployment> watched =
                slots.of(node)
                        .map(slots::deploymentNumber)
                        .distinct()
                        .filter(plan.shape()::isWatched)
                        .mapToObj(slots.deployments()::get)
                        .toList();
        return KubeletClient.start(loop, node, slots.podsPerNode(), watched)
                .thenAccept(started -> kubelets.put(node, started));
    }

    private void measure(Findings found) throws InterruptedException {
        ControlPlaneClients clients = ControlPlaneClients.connect(loop);
        try {
            var load = new SteadyLoad(loop, plan, slots, List.copyOf(kubelets.values()), clients);
            progress.accept(
                    "  steady load for %d s"
                            .formatted(plan.ramp().plus(plan.measured()).toSeconds()));
            long begin = System.nanoTime();
            long measuredFrom = begin + plan.ramp().toNanos();
            long end = measuredFrom + plan.measured().toNanos();
            loop.execute(() -> {
                loop.observations().measureFrom(measuredFrom);
                load.start(begin, end);
            });
            sleepUntil(measuredFrom);
            used.start();
            sleepUntil(end);
            used.stop();
            if (!server.processIds().isEmpty()) {
                found.measure("steady, server processors", used.cpuSeconds() / used.seconds());
            }
            found.measure("steady, driver processors", used.driverSeconds() / used.seconds());
            load.drain();
            loop.awaitEvents(LONGEST_SILENCE);
        } finally {
            clients.disconnect(loop);
        }
    }

    private static void sleepUntil(long nanos) throws InterruptedException {
        Thread.sleep(Duration.ofNanos(nanos - System.nanoTime()));
    }
}
