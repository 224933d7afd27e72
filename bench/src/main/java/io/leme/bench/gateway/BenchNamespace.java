package io.leme.bench.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.testbed.body.ReplicaSetPods;
import io.leme.testbed.body.RequestBodies;
import io.leme.testbed.http.BlockingResponse;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Polling;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/// The namespace of one run, with the paths of its objects.
public record BenchNamespace(HttpConnections connections, String name) {
    private static final String NAMESPACES = "/api/v1/namespaces";

    /// How long the controllers of the cluster may take to finalize a namespace.
    private static final Duration FINALIZED_WITHIN = Duration.ofSeconds(10);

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
        String uid = connections.call(request).json(201).at("/metadata/uid").asText();
        return new ReplicaSetPods(deployment, podBytes, uid);
    }

    private String replicaSets() {
        return "/apis/apps/v1/namespaces/" + name + "/replicasets";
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
        if (!Polling.until(
                FINALIZED_WITHIN, () -> send(HttpMethod.GET, path()).status(200, 404) == 404)) {
            removeFinalizers();
        }
    }

    /// Does what a controller manager does for an empty namespace, because an API server without
    /// one keeps it for ever.
    private void removeFinalizers() throws IOException, InterruptedException {
        BlockingResponse found = send(HttpMethod.GET, path());
        if (found.status(200, 404) == 404) {
            return;
        }
        JsonNode namespace = found.json(200);
        namespace.withObjectProperty("spec").putArray("finalizers");
        byte[] body = namespace.toString().getBytes(StandardCharsets.UTF_8);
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
