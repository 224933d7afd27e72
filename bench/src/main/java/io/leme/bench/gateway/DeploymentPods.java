package io.leme.bench.gateway;

import io.leme.bench.body.ReplicaSetPods;
import io.leme.bench.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// Requests for numbered pods, which belong to as many Deployments as their number needs.
public final class DeploymentPods {
    private static final int PODS_PER_DEPLOYMENT = 500;
    private static final int NODES = 100;

    private final String collection;
    private final List<ReplicaSetPods> owners;
    private final int count;

    private DeploymentPods(String collection, List<ReplicaSetPods> owners, int count) {
        this.collection = collection;
        this.owners = List.copyOf(owners);
        this.count = count;
    }

    /// Creates the ReplicaSets, in a namespace that has none, and no pod yet.
    public static DeploymentPods prepare(BenchNamespace namespace, int count, int podBytes)
            throws IOException, InterruptedException {
        List<ReplicaSetPods> owners = new ArrayList<>();
        for (int number = 0; number < Math.ceilDiv(count, PODS_PER_DEPLOYMENT); number++) {
            owners.add(namespace.createReplicaSet(number, podBytes));
        }
        return new DeploymentPods(namespace.pods(), owners, count);
    }

    public int count() {
        return count;
    }

    public String path(long pod) {
        return collection + "/" + owner(pod).name(pod);
    }

    public OutgoingRequest create(long pod) {
        return OutgoingRequest.protobuf(
                HttpMethod.POST, collection, owner(pod).protobuf(pod, node(pod)));
    }

    /// Leaves the name to the server.
    public OutgoingRequest createUnnamed(long pod) {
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
    public OutgoingRequest delete(long pod) {
        return OutgoingRequest.protobuf(
                HttpMethod.DELETE, path(pod) + "?gracePeriodSeconds=0", new byte[0]);
    }

    /// Deletes the pods at the end of a session, if its server goes on.
    void cleanUp(LoadSession session, GoClient client) throws InterruptedException {
        if (session.server().outlivesRun()) {
            client.send(count, this::delete)
                    .firstFailure()
                    .ifPresent(first ->
                            session.problems().accept("pods were not deleted, first: " + first));
        }
    }

    private ReplicaSetPods owner(long pod) {
        return owners.get((int) (pod % owners.size()));
    }

    private static int node(long pod) {
        return (int) (pod % NODES);
    }
}
