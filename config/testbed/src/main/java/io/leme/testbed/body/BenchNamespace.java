package io.leme.testbed.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.testbed.http.ApiCaller;
import io.leme.testbed.http.ApiResponse;
import io.leme.testbed.http.ObjectHead;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Polling;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/// The namespace of one run, with the paths of its objects.
///
/// @param caller creates and deletes objects in it
public record BenchNamespace(ApiCaller caller, String name) {
    /// Precedes the send time in a config map.
    private static final String STAMP = "\"sent\":\"";

    private static final String NAMESPACES = "/api/v1/namespaces";
    private static final String FILLER = "x".repeat(230);

    /// How long the controllers of the cluster may take to finalize a namespace.
    private static final Duration FINALIZED_WITHIN = Duration.ofSeconds(10);

    /// Creates a namespace, and its service account `default`, which pods need. A controller of the
    /// cluster may create the account too.
    public static BenchNamespace create(ApiCaller caller) throws IOException, InterruptedException {
        var created =
                new BenchNamespace(
                        caller, "leme-bench-" + UUID.randomUUID().toString().substring(0, 8));
        String object = "{\"metadata\":{\"name\":\"%s\"}}";
        caller.call(OutgoingRequest.post(NAMESPACES, object.formatted(created.name)), 201);
        caller.call(
                OutgoingRequest.post(created.path("serviceaccounts"), object.formatted("default")),
                201,
                409);
        return created;
    }

    public String path() {
        return NAMESPACES + "/" + name;
    }

    /// @param resource of the core group, such as `pods`
    public String path(String resource) {
        return path() + "/" + resource;
    }

    /// @param groupVersion such as `apps/v1`
    public String path(String groupVersion, String resource) {
        return "/apis/" + groupVersion + "/namespaces/" + name + "/" + resource;
    }

    public String leases() {
        return path("coordination.k8s.io/v1", "leases");
    }

    public static String configMapName(long number) {
        return "watched-%06d".formatted(number);
    }

    public String configMap(long number) {
        return path("configmaps/" + configMapName(number));
    }

    /// Creates or replaces a config map with 256 bytes, among them the [System#nanoTime] of now.
    public OutgoingRequest writeConfigMap(HttpMethod method, long number) {
        String json =
                """
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s"},"data":{%s%d",\
                "filler":"%s"}}\
                """
                        .formatted(configMapName(number), STAMP, System.nanoTime(), FILLER);
        String path = method.equals(HttpMethod.POST) ? path("configmaps") : configMap(number);
        return OutgoingRequest.of(method, path, json.getBytes(UTF_8));
    }

    /// The [System#nanoTime] at which a config map was sent.
    public static long sentNanos(ObjectHead configMap) {
        return Long.parseLong(ObjectHead.jsonField(configMap.json(), STAMP));
    }

    /// Deletes the namespace, whose pods must have been deleted, because there are too many for one
    /// request.
    public void delete() throws IOException, InterruptedException {
        caller.call(OutgoingRequest.delete(path()), 200, 202);
        for (String objects :
                List.of(
                        path("configmaps"),
                        leases(),
                        path("apps/v1", "replicasets"),
                        path("serviceaccounts"))) {
            caller.call(OutgoingRequest.delete(objects), 200, 404);
        }
        var _ = Polling.until(FINALIZED_WITHIN, () -> !read().succeeded());
        ApiResponse left = read();
        if (left.succeeded()) {
            // Does the work of a controller manager, without which a server keeps the namespace.
            JsonNode namespace = left.json();
            namespace.withObjectProperty("spec").putArray("finalizers");
            byte[] body = namespace.toString().getBytes(UTF_8);
            caller.call(OutgoingRequest.of(HttpMethod.PUT, path("finalize"), body), 200, 404, 409);
        }
    }

    private ApiResponse read() throws IOException, InterruptedException {
        return caller.call(OutgoingRequest.get(path()), 200, 404);
    }
}
