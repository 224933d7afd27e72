package io.leme.bench.scale;

import io.leme.testbed.body.ReplicaSetPods;
import java.util.List;
import java.util.stream.IntStream;

/// Maps slots to pods. The slots of a node are consecutive, and are assigned to the Deployments in
/// turn, so a node has pods of as many Deployments as possible.
final class PodSlots {
    private final List<ClusterDeployment> deployments;
    private final int podsPerNode;
    private final int[] pods;
    private int nextPod;
    private int nodes;

    PodSlots(List<ClusterDeployment> deployments, ScalePlan.Shape shape) {
        this.deployments = List.copyOf(deployments);
        this.podsPerNode = shape.podsPerNode();
        this.pods = IntStream.range(0, shape.pods()).toArray();
        this.nextPod = pods.length;
    }

    /// The pods of so many nodes have been created.
    void filled(int nodeCount) {
        nodes = nodeCount;
    }

    int nodes() {
        return nodes;
    }

    /// The number of slots that have a pod.
    int size() {
        return nodes * podsPerNode;
    }

    int podsPerNode() {
        return podsPerNode;
    }

    int node(int slot) {
        return slot / podsPerNode;
    }

    IntStream of(int node) {
        return IntStream.range(node * podsPerNode, (node + 1) * podsPerNode);
    }

    List<ClusterDeployment> deployments() {
        return deployments;
    }

    int deploymentNumber(int slot) {
        return slot % deployments.size();
    }

    ClusterDeployment deployment(int slot) {
        return deployments.get(deploymentNumber(slot));
    }

    /// The number of the pod, from which its name follows.
    int pod(int slot) {
        return pods[slot];
    }

    String name(int slot) {
        return deployment(slot).pods().name(pods[slot]);
    }

    /// Gives the slot to a new pod, and returns its number.
    int replace(int slot) {
        pods[slot] = nextPod++;
        return pods[slot];
    }

    /// The path of the list of a node's pods.
    static String podsOf(int node) {
        return "/api/v1/pods?fieldSelector=" + selector(node);
    }

    static String selector(int node) {
        return "spec.nodeName%3D" + ReplicaSetPods.nodeName(node);
    }

    /// A sequence that visits all numbers below `count` once before it repeats, far from in order.
    static int scattered(long index, int count) {
        // A prime above every count.
        return (int) (index * 15_485_863 % count);
    }
}
