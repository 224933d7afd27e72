package io.leme.bench.gateway;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.bench.body.ReplicaSetPods;
import io.leme.bench.http.BlockingResponse;
import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.OutgoingRequest;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/// The namespace of one run, with the paths of its objects.
public final class BenchNamespace {
    private static final String NAMESPACES = "/api/v1/namespaces";
    private static final ObjectMapper JSON = new ObjectMapper();

    /// How long the controllers of the cluster may take to finalize a namespace.
    private static final Duration FINALIZED_WITHIN = Duration.ofSeconds(10);

    private static final int CHECK_MILLIS = 200;

    private final HttpConnections connections;
    private final String name;

    private BenchNamespace(HttpConnections connections, String name) {
        this.connections = connections;
        this.name = name;
    }

    /// Creates a namespace, and its service account `default`, which pods need. A controller of the
    /// cluster may create the account too.
    public static BenchNamespace create(HttpConnections connections)
            throws IOException, InterruptedException {
        String name = "leme-bench-" + UUID.randomUUID().toString().substring(0, 8);
        var created = new BenchNamespace(connections, name);
        created.post(NAMESPACES, RequestBodies.namespace(name)).await(201);
        created.post(created.serviceAccounts(), RequestBodies.serviceAccount()).await(201, 409);
        return created;
    }

    /// Creates the ReplicaSet of a Deployment, and returns the bodies of its pods.
    ///
    /// @param deployment a number that no other one in this namespace has
    /// @param podBytes about the size of a stored pod
    public ReplicaSetPods createReplicaSet(int deployment, int podBytes)
            throws IOException, InterruptedException {
        var request = OutgoingRequest.post(replicaSets(), ReplicaSetPods.replicaSet(deployment));
        String uid =
                JSON.readTree(connections.call(request).await(201)).at("/metadata/uid").asText();
        return new ReplicaSetPods(deployment, podBytes, uid);
    }

    private String replicaSets() {
        return "/apis/apps/v1/namespaces/" + name + "/replicasets";
    }

    public String name() {
        return name;
    }

    public String pods() {
        return path() + "/pods";
    }

    public String configMaps() {
        return path() + "/configmaps";
    }

    public String leases() {
        return "/apis/coordination.k8s.io/v1/namespaces/" + name + "/leases";
    }

    public String serviceAccounts() {
        return path() + "/serviceaccounts";
    }

    public String path() {
        return NAMESPACES + "/" + name;
    }

    /// Deletes the namespace, whose pods must have been deleted, because there are too many for one
    /// request.
    public void delete() throws IOException, InterruptedException {
        send(HttpMethod.DELETE, path()).await(200, 202);
        for (String objects : List.of(configMaps(), leases(), replicaSets(), serviceAccounts())) {
            send(HttpMethod.DELETE, objects).await(200, 404);
        }
        long deadline = System.nanoTime() + FINALIZED_WITHIN.toNanos();
        while (exists()) {
            if (System.nanoTime() - deadline > 0) {
                removeFinalizers();
                return;
            }
            Thread.sleep(CHECK_MILLIS);
        }
    }

    private boolean exists() throws IOException, InterruptedException {
        BlockingResponse found = send(HttpMethod.GET, path());
        var _ = found.await(200, 404);
        return found.status() == 200;
    }

    /// Does what a controller manager does for an empty namespace, because an API server without
    /// one keeps it for ever.
    private void removeFinalizers() throws IOException, InterruptedException {
        BlockingResponse found = send(HttpMethod.GET, path());
        String text = found.await(200, 404);
        if (found.status() == 404) {
            return;
        }
        ObjectNode namespace = (ObjectNode) JSON.readTree(text);
        namespace.withObjectProperty("spec").putArray("finalizers");
        byte[] body = JSON.writeValueAsBytes(namespace);
        var request = OutgoingRequest.of(HttpMethod.PUT, path() + "/finalize", body);
        var _ = connections.call(request).await(200, 404, 409);
    }

    private BlockingResponse send(HttpMethod method, String path) {
        return connections.call(OutgoingRequest.of(method, path));
    }

    private BlockingResponse post(String path, byte[] body) {
        return connections.call(OutgoingRequest.of(HttpMethod.POST, path, body));
    }
}
