package io.leme.bench.verify.matrix;

import io.leme.testbed.http.ApiEndpoint;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/// The requests of an administrator to a gateway.
///
/// Thread-safe.
final class ConfigMapRequests implements AutoCloseable {
    private static final String NAMESPACE = "/api/v1/namespaces/default";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ApiEndpoint endpoint;
    private final HttpClient http;

    ConfigMapRequests(ApiEndpoint endpoint) throws IOException {
        this.endpoint = endpoint;
        this.http = endpoint.jdkClient(endpoint.client());
    }

    /// @return the key in the store, if the gateway has acknowledged the config map
    Optional<String> create(String name) throws InterruptedException {
        var body =
                HttpRequest.BodyPublishers.ofString("{\"metadata\":{\"name\":\"" + name + "\"}}");
        return send(request("/configmaps").header("Content-Type", "application/json").POST(body))
                .map(_ -> "/registry/configmaps/default/" + name);
    }

    /// Whether a consistent list has the config map.
    boolean isListed(String name) throws InterruptedException {
        return send(request("/configmaps?fieldSelector=metadata.name%3D" + name))
                .filter(list -> list.contains('"' + name + '"'))
                .isPresent();
    }

    /// Makes the gateway read from the store.
    void readNamespace() throws InterruptedException {
        var _ = send(request(""));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(endpoint.url().resolve(NAMESPACE + path)).timeout(TIMEOUT);
    }

    private Optional<String> send(HttpRequest.Builder request) throws InterruptedException {
        try {
            return Optional.of(http.send(request.build(), HttpResponse.BodyHandlers.ofString()))
                    .filter(response -> response.statusCode() / 100 == 2)
                    .map(HttpResponse::body);
        } catch (IOException unanswered) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
