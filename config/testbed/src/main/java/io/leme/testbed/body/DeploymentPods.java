package io.leme.testbed.body;

import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiLoad;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Requests for numbered pods, which belong to the owners in turn. Unless a node is named, they are
/// on a hundred nodes in turn.
///
/// @param count of the pods that [#startAll] creates
public record DeploymentPods(BenchNamespace namespace, List<ReplicaSetPods> owners, int count) {
    private static final int PODS_PER_DEPLOYMENT = 500;
    private static final int NODES = 100;

    /// Creates as many ReplicaSets as the pods need, in a namespace that has none, and no pod yet.
    ///
    /// @param podBytes about the size of a stored pod
    public static DeploymentPods prepare(BenchNamespace namespace, int count, int podBytes)
            throws IOException, InterruptedException {
        List<ReplicaSetPods> owners = new ArrayList<>();
        for (int number = 0; number < Math.ceilDiv(count, PODS_PER_DEPLOYMENT); number++) {
            owners.addAll(single(namespace, number, podBytes).owners);
        }
        return new DeploymentPods(namespace, owners, count);
    }

    /// Creates the ReplicaSet of one Deployment.
    ///
    /// @param number that no other Deployment in this namespace has
    public static DeploymentPods single(BenchNamespace namespace, int number, int podBytes)
            throws IOException, InterruptedException {
        String owner = new PodText(number, podBytes).replicaSetObject();
        var create = OutgoingRequest.post(namespace.path("apps/v1", "replicasets"), owner);
        String uid = namespace.caller().call(create, 201).json().at("/metadata/uid").asText();
        return new DeploymentPods(namespace, List.of(new ReplicaSetPods(number, podBytes, uid)), 0);
    }

    /// Pods that have about 3 KB in the store and no owner, and can be [replaced][#replace].
    public static DeploymentPods web(BenchNamespace namespace) {
        return new DeploymentPods(namespace, List.of(ReplicaSetPods.web()), 0);
    }

    /// Creates all pods, and reports them as running.
    public void startAll(ApiCaller caller) throws InterruptedException {
        caller.require("creates of pods", count, this::create);
        caller.require("first statuses of pods", count, pod -> reportRunning(pod, node(pod)));
    }

    public ReplicaSetPods owner(long pod) {
        return owners.get((int) (pod % owners.size()));
    }

    public String collection() {
        return namespace.path("pods");
    }

    public String path(long pod) {
        return collection() + "/" + owner(pod).name(pod);
    }

    public OutgoingRequest create(long pod) {
        return create(owner(pod).protobuf(pod, node(pod)));
    }

    /// @param protobuf one of the bodies of an [#owner]
    public OutgoingRequest create(byte[] protobuf) {
        return OutgoingRequest.protobuf(HttpMethod.POST, collection(), protobuf);
    }

    /// Leaves the name to the server.
    public OutgoingRequest createUnnamed(long pod) {
        return create(owner(pod).unnamedProtobuf(node(pod)));
    }

    public OutgoingRequest createInJson(long pod) {
        return OutgoingRequest.of(HttpMethod.POST, collection(), owner(pod).json(pod, node(pod)));
    }

    /// @param generation differs between two writes of the same pod
    public OutgoingRequest replace(long pod, long generation) {
        return OutgoingRequest.of(
                HttpMethod.PUT, path(pod), owner(pod).json(pod, node(pod), generation));
    }

    /// The first report of the pod's kubelet.
    public OutgoingRequest reportRunning(long pod, int node) {
        return patchStatus(pod, owner(pod).runningStatus(pod, node));
    }

    public OutgoingRequest patchStatus(long pod, byte[] patch) {
        return OutgoingRequest.strategicPatch(path(pod) + "/status", patch);
    }

    /// Patches one condition in the status of running pods, differently each time.
    public ApiLoad probes(ApiCaller caller) {
        var probes = new AtomicLong();
        return caller.load(_ -> {
            long number = probes.getAndIncrement();
            return patchStatus(scattered(number, count), ReplicaSetPods.conditionPatch(number));
        });
    }

    /// Does not wait for the pod's node.
    public OutgoingRequest delete(long pod) {
        return OutgoingRequest.protobuf(
                HttpMethod.DELETE, path(pod) + "?gracePeriodSeconds=0", new byte[0]);
    }

    /// A sequence that visits all numbers below `count` once before it repeats, far from in order.
    public static int scattered(long index, long count) {
        // A prime above every count.
        return (int) (index * 15_485_863 % count);
    }

    private static int node(long pod) {
        return (int) (pod % NODES);
    }
}
