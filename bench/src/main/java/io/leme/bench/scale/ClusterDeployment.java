package io.leme.bench.scale;

import io.leme.bench.gateway.BenchNamespace;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/// The objects of one Deployment: a ReplicaSet that owns its pods, and the config map and the
/// secret that they mount. The Deployment itself is left out, because no client would read it.
record ClusterDeployment(BenchNamespace namespace, ReplicaSetPods pods) {
    private static final int DEPLOYMENTS_PER_NAMESPACE = 6;
    private static final int CONTENT_BYTES = 1024;

    /// Creates all but the pods.
    static List<ClusterDeployment> createAll(HttpConnections admin, ScalePlan.Shape shape)
            throws IOException, InterruptedException {
        List<ClusterDeployment> all = new ArrayList<>();
        int bytes = shape.podBytes();
        for (int number = 0; number < shape.deployments(); number++) {
            BenchNamespace namespace =
                    number % DEPLOYMENTS_PER_NAMESPACE == 0
                            ? BenchNamespace.create(admin)
                            : all.getLast().namespace();
            if (number == 0) {
                // The wanted size includes a status, which the pods that fill the cluster lack.
                var trial =
                        new ClusterDeployment(
                                namespace, namespace.createReplicaSet(shape.deployments(), bytes));
                bytes += Math.max(0, bytes - trial.podBytes(admin));
            }
            var created =
                    new ClusterDeployment(namespace, namespace.createReplicaSet(number, bytes));
            for (String collection : created.mountedCollections()) {
                String object =
                        "{\"metadata\":{\"name\":\"%s\"},\"data\":%s}"
                                .formatted(created.name(), content(0));
                admin.call(OutgoingRequest.post(collection, object)).await(201);
            }
            all.add(created);
        }
        return all;
    }

    /// The size of the JSON of a new pod on this server.
    int podBytes(HttpConnections admin) throws IOException, InterruptedException {
        var dryRun =
                OutgoingRequest.of(
                        HttpMethod.POST, namespace.pods() + "?dryRun=All", pods.json(0, 0));
        return admin.call(dryRun).await(201).length();
    }

    String name() {
        return pods.deployment();
    }

    String podPath(int pod) {
        return namespace.pods() + "/" + pods.name(pod);
    }

    String secrets() {
        return namespace.path() + "/secrets";
    }

    /// The paths of the collections in which a pod mounts the object with the [#name].
    List<String> mountedCollections() {
        return List.of(namespace.configMaps(), secrets());
    }

    /// The field `data` of the config map or the secret.
    static String content(long generation) {
        byte[] value = (generation + " ".repeat(CONTENT_BYTES)).getBytes(StandardCharsets.UTF_8);
        return "{\"content\":\"%s\"}".formatted(Base64.getEncoder().encodeToString(value));
    }
}
