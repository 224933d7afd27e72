package io.leme.bench.scale;

import io.leme.testbed.body.NodeBodies;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/// Sends the requests of one kubelet, with its own connection and user.
final class KubeletClient {
    static final String NODES = "/api/v1/nodes";
    private static final String LEASES =
            "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";

    private final ApiConnection connection;
    private final String name;
    private final String nodeUid;
    private final InformerWatch nodeWatch;
    private final InformerWatch podWatch;

    /// The watches of config maps and secrets, by the path of their object.
    private final Map<String, InformerWatch> mountWatches = new HashMap<>();

    private String leaseVersion = "";
    private Instant lastHeartbeat = now();

    private KubeletClient(
            ClientLoop loop,
            ApiConnection connection,
            int node,
            String nodeUid,
            List<ClusterDeployment> watched) {
        this.connection = connection;
        this.name = ReplicaSetPods.nodeName(node);
        this.nodeUid = nodeUid;
        this.nodeWatch = watchObject(loop, connection, NODES, name);
        this.podWatch =
                InformerWatch.withInitialEvents(
                        loop, connection, "/api/v1/pods", PodSlots.selector(node));
        for (ClusterDeployment each : watched) {
            for (String collection : each.mountedCollections()) {
                mountWatches.put(
                        collection + "/" + each.name(),
                        watchObject(loop, connection, collection, each.name()));
            }
        }
    }

    /// Registers a node whose pods exist, creates its lease, and waits until its watches have
    /// delivered all that they should.
    ///
    /// @param watched those whose config map and secret it watches
    static CompletableFuture<KubeletClient> start(
            ClientLoop loop, int node, int pods, List<ClusterDeployment> watched) {
        String name = ReplicaSetPods.nodeName(node);
        var register =
                OutgoingRequest.protobuf(HttpMethod.POST, NODES, NodeBodies.node(name, now()));
        return loop.connect(
                        Map.of(
                                "impersonate-user",
                                "system:node:" + name,
                                "impersonate-group",
                                "system:nodes"))
                .thenCompose(connection ->
                        connection
                                .call(ClusterCall.CREATE_NODE, register, System.nanoTime())
                                .thenApply(created ->
                                        new KubeletClient(
                                                loop, connection, node, created.uid(), watched)))
                .thenCompose(kubelet -> kubelet.ready(pods).thenApply(_ -> kubelet));
    }

    private static InformerWatch watchObject(
            ClientLoop loop, ApiConnection connection, String collection, String name) {
        return InformerWatch.withInitialEvents(
                loop, connection, collection, "metadata.name%3D" + name);
    }

    private CompletableFuture<Void> ready(int pods) {
        List<CompletableFuture<?>> all = new ArrayList<>();
        all.add(writeLease(ClusterCall.CREATE_LEASE, HttpMethod.POST, LEASES, System.nanoTime()));
        all.add(nodeWatch.synced(1));
        all.add(podWatch.synced(pods));
        mountWatches.values().forEach(each -> all.add(each.synced(1)));
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new));
    }

    CompletableFuture<Void> renewLease(long dueNanos) {
        return writeLease(ClusterCall.UPDATE_LEASE, HttpMethod.PUT, LEASES + "/" + name, dueNanos);
    }

    private CompletableFuture<Void> writeLease(
            ClusterCall kind, HttpMethod method, String path, long dueNanos) {
        byte[] lease = NodeBodies.lease(name, nodeUid, leaseVersion, Instant.now());
        return connection
                .call(kind, OutgoingRequest.protobuf(method, path, lease), dueNanos)
                .thenAccept(written -> leaseVersion = written.version());
    }

    /// Reads the node and patches the times of its conditions.
    CompletableFuture<Void> reportStatus(long dueNanos) {
        // A patch with the time of the last one would change nothing, and cause no event.
        lastHeartbeat = Collections.max(List.of(now(), lastHeartbeat.plusSeconds(1)));
        String path = NODES + "/" + name;
        var patch = ApiConnection.patch(path + "/status", NodeBodies.heartbeat(lastHeartbeat));
        return connection
                .call(
                        ClusterCall.GET_NODE,
                        OutgoingRequest.get(path + "?resourceVersion=0"),
                        dueNanos)
                .thenCompose(_ -> {
                    long start = System.nanoTime();
                    return connection
                            .call(ClusterCall.PATCH_NODE_STATUS, patch, start)
                            .thenAccept(written -> nodeWatch.expectModified(written, start));
                });
    }

    /// The config map or secret at this path has been changed.
    void expectChange(String path, ObjectHead written, long writeNanos) {
        InformerWatch watch = mountWatches.get(path);
        if (watch != null) {
            watch.expectModified(written, writeNanos);
        }
    }

    ApiConnection connection() {
        return connection;
    }

    InformerWatch podWatch() {
        return podWatch;
    }

    int watches() {
        return 2 + mountWatches.size();
    }

    private static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS);
    }
}
