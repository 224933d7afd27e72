package io.leme.bench.scale;

import io.leme.testbed.body.NodeBodies;
import io.leme.testbed.body.ProtobufBodies;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.ApiWatch;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/// Sends the requests of one kubelet, with its own connection and user.
final class KubeletClient {
    static final String NODES = "/api/v1/nodes";
    private static final String LEASES =
            "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";

    private final ClusterClient client;
    private final String name;
    private final String nodeUid;
    private final ApiWatch podWatch;

    /// The watches of the node, of config maps and of secrets, by the path of their object.
    private final Map<String, ApiWatch> objectWatches = new HashMap<>();

    private final AtomicReference<Instant> lastHeartbeat = new AtomicReference<>(now());
    private volatile String leaseVersion = "";

    /// Registers a node whose pods exist, creates its lease, and waits until its watches have
    /// delivered all that they should.
    KubeletClient(ClusterClient admin, PodSlots slots, int node)
            throws IOException, InterruptedException {
        this.name = ReplicaSetPods.nodeName(node);
        this.client = admin.as("system:node:" + name, "system:nodes");
        var register =
                OutgoingRequest.protobuf(HttpMethod.POST, NODES, NodeBodies.node(name, now()));
        this.nodeUid = client.call(ClusterCall.CREATE_NODE, register, System.nanoTime()).uid();
        this.podWatch = client.watch(PodSlots.podsOf(node)).startWithObjects("");
        List<String> objects = new ArrayList<>(slots.watchedObjects(slots.of(node)));
        objects.add(NODES + "/" + name);
        for (String path : objects) {
            String list = path.replaceFirst("/([^/]+)$", "?fieldSelector=metadata.name%3D$1");
            objectWatches.put(path, client.watch(list).startWithObjects(""));
        }
        renewLease(System.nanoTime());
        awaitObjects(podWatch, slots.podsPerNode());
        for (ApiWatch watch : objectWatches.values()) {
            awaitObjects(watch, 1);
        }
    }

    private static void awaitObjects(ApiWatch watch, int expected)
            throws IOException, InterruptedException {
        int count = watch.awaitObjects();
        if (count != expected) {
            throw new IOException(
                    "watch: wrong initial events: %d instead of %d at %s"
                            .formatted(count, expected, watch));
        }
    }

    void renewLease(long dueNanos) throws IOException, InterruptedException {
        ClusterCall kind =
                leaseVersion.isEmpty() ? ClusterCall.CREATE_LEASE : ClusterCall.UPDATE_LEASE;
        OutgoingRequest write = NodeBodies.writeLease(LEASES, name, nodeUid, leaseVersion);
        leaseVersion = client.call(kind, ProtobufBodies.of(write), dueNanos).version();
    }

    /// Reads the node and patches the times of its conditions.
    void reportStatus(long dueNanos) throws IOException, InterruptedException {
        // A patch with the time of the last one would change nothing, and cause no event.
        Instant heartbeat =
                lastHeartbeat.updateAndGet(
                        last -> Collections.max(List.of(now(), last.plusSeconds(1))));
        String path = NODES + "/" + name;
        var patch =
                OutgoingRequest.strategicPatch(path + "/status", NodeBodies.heartbeat(heartbeat));
        client.call(
                ClusterCall.GET_NODE, OutgoingRequest.get(path + "?resourceVersion=0"), dueNanos);
        client.modify(
                ClusterCall.PATCH_NODE_STATUS, patch, System.nanoTime(), watchOf(path).toList());
    }

    /// The watch of the object at this path, if the kubelet has one.
    Stream<ApiWatch> watchOf(String path) {
        return Stream.ofNullable(objectWatches.get(path));
    }

    ClusterClient client() {
        return client;
    }

    ApiWatch podWatch() {
        return podWatch;
    }

    int watches() {
        return 1 + objectWatches.size();
    }

    private static Instant now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS);
    }
}
