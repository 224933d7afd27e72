package io.leme.bench.scale;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.common.cli.CommandLine;
import io.leme.testbed.body.BenchNamespace;
import io.leme.testbed.body.DeploymentPods;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.OutgoingRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/// Maps slots to pods. The slots of a node are consecutive, and are assigned to the Deployments in
/// turn, so a node has pods of as many Deployments as possible.
///
/// A Deployment has a ReplicaSet that owns its pods, and the config map and the secret that they
/// mount. The Deployment itself is left out, because no client would read it.
final class PodSlots {
    static final String PODS = "/api/v1/pods";

    private static final int DEPLOYMENTS_PER_NAMESPACE = 6;
    private static final int CONTENT_BYTES = 1024;
    private static final List<String> MOUNTED = List.of("configmaps", "secrets");

    private final List<DeploymentPods> deployments = new ArrayList<>();
    private final int podsPerNode;
    private final int watchedPercent;
    private final AtomicIntegerArray pods;
    private final AtomicInteger nextPod;
    private int nodes;

    /// Creates all objects of the Deployments but the pods.
    PodSlots(ApiCaller admin, CommandLine line) throws IOException, InterruptedException {
        this.podsPerNode = line.number("--pods-per-node");
        this.watchedPercent = line.number("--watched-percent");
        this.pods =
                new AtomicIntegerArray(
                        IntStream.range(0, line.number("--nodes") * podsPerNode).toArray());
        this.nextPod = new AtomicInteger(pods.length());
        int count = line.number("--deployments");
        int bytes = line.number("--pod-bytes");
        BenchNamespace namespace = BenchNamespace.create(admin);
        // The wanted size includes a status, which the pods that fill the cluster lack.
        bytes += Math.max(0, bytes - podBytes(DeploymentPods.single(namespace, count, bytes)));
        for (int number = 0; number < count; number++) {
            if (number > 0 && number % DEPLOYMENTS_PER_NAMESPACE == 0) {
                namespace = BenchNamespace.create(admin);
            }
            deployments.add(DeploymentPods.single(namespace, number, bytes));
            String object =
                    "{\"metadata\":{\"name\":\"%s\"},\"data\":%s}"
                            .formatted(deployments.getLast().owner(0).deployment(), content(0));
            for (String resource : MOUNTED) {
                admin.call(OutgoingRequest.post(namespace.path(resource), object), 201);
            }
        }
    }

    /// The size of the JSON of a new pod on this server.
    static int podBytes(DeploymentPods pods) throws IOException, InterruptedException {
        return (int)
                pods.namespace()
                        .caller()
                        .call(pods.createInJson(0).withQuery("dryRun=All"), 201)
                        .bytes();
    }

    /// The field `data` of a config map or a secret.
    static String content(long generation) {
        byte[] value = (generation + " ".repeat(CONTENT_BYTES)).getBytes(UTF_8);
        return "{\"content\":\"%s\"}".formatted(Base64.getEncoder().encodeToString(value));
    }

    /// The paths of the config maps and secrets that kubelets watch for the pods of these slots.
    List<String> watchedObjects(IntStream slots) {
        return slots.map(slot -> slot % deployments.size())
                .distinct()
                .filter(number -> isWatched(number, watchedPercent))
                .mapToObj(deployments::get)
                .flatMap(each ->
                        MOUNTED.stream()
                                .map(resource ->
                                        each.namespace()
                                                .path(resource + "/" + each.owner(0).deployment())))
                .toList();
    }

    /// Those of all Deployments.
    List<String> watchedObjects() {
        return watchedObjects(IntStream.range(0, deployments.size()));
    }

    /// Spreads the watched Deployments evenly.
    static boolean isWatched(int deployment, int percent) {
        return (long) deployment * percent % 100 < percent;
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

    DeploymentPods deployment(int slot) {
        return deployments.get(slot % deployments.size());
    }

    /// The number of the pod, from which its name follows.
    int pod(int slot) {
        return pods.get(slot);
    }

    String name(int slot) {
        return deployment(slot).owner(0).name(pod(slot));
    }

    /// Creates the pod on its node.
    OutgoingRequest create(int slot) {
        return deployment(slot).create(deployment(slot).owner(0).protobuf(pod(slot), node(slot)));
    }

    /// Gives the slot to a new pod, and returns the number of the old one.
    int replace(int slot) {
        return pods.getAndSet(slot, nextPod.getAndIncrement());
    }

    /// The path of the list of a node's pods.
    static String podsOf(int node) {
        return PODS + "?fieldSelector=spec.nodeName%3D" + ReplicaSetPods.nodeName(node);
    }
}
