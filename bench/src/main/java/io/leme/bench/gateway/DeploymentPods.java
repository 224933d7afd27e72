package io.leme.bench.gateway;

import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Requests for numbered pods, which belong to as many Deployments as their number needs.
public record DeploymentPods(String collection, List<ReplicaSetPods> owners, int count) {
    private static final int PODS_PER_DEPLOYMENT = 500;
    private static final int NODES = 100;

    /// Creates the ReplicaSets, in a namespace that has none, and no pod yet.
    public static DeploymentPods prepare(BenchNamespace namespace, int count, int podBytes)
            throws IOException, InterruptedException {
        List<ReplicaSetPods> owners = new ArrayList<>();
        for (int number = 0; number < Math.ceilDiv(count, PODS_PER_DEPLOYMENT); number++) {
            owners.add(namespace.createReplicaSet(number, podBytes));
        }
        return new DeploymentPods(namespace.pods(), owners, count);
    }

    /// Creates all pods, and reports them as running.
    public void startAll(HttpConnections client) throws InterruptedException {
        client.require("creates of pods", count, this::create);
        client.require("first statuses of pods", count, this::reportRunning);
    }

    String path(long pod) {
        return collection + "/" + owner(pod).name(pod);
    }

    public OutgoingRequest create(long pod) {
        return OutgoingRequest.protobuf(
                HttpMethod.POST, collection, owner(pod).protobuf(pod, node(pod)));
    }

    /// Leaves the name to the server.
    OutgoingRequest createUnnamed(long pod) {
        return OutgoingRequest.protobuf(
                HttpMethod.POST, collection, owner(pod).unnamedProtobuf(node(pod)));
    }

    /// The first report of the pod's kubelet.
    public OutgoingRequest reportRunning(long pod) {
        return patchStatus(pod, owner(pod).runningStatus(pod, node(pod)));
    }

    public OutgoingRequest patchStatus(long pod, byte[] patch) {
        return OutgoingRequest.protobufPatch(
                path(pod) + "/status", ReplicaSetPods.STRATEGIC_MERGE_PATCH, patch);
    }

    /// Does not wait for the pod's node.
    OutgoingRequest delete(long pod) {
        return OutgoingRequest.protobuf(
                HttpMethod.DELETE, path(pod) + "?gracePeriodSeconds=0", new byte[0]);
    }

    private ReplicaSetPods owner(long pod) {
        return owners.get((int) (pod % owners.size()));
    }

    private static int node(long pod) {
        return (int) (pod % NODES);
    }
}
