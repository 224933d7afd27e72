package io.leme.bench.overload;

import io.leme.bench.gateway.BenchNamespace;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.HttpProtocol;
import io.leme.testbed.http.OutgoingRequest;
import java.io.IOException;
import java.time.Duration;

/// A user of the gateway with a namespace, and one connection for requests that have to succeed.
///
/// Threads: one at a time.
final class ApiUser implements AutoCloseable {
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration LONGEST_IDLE = Duration.ofSeconds(10);

    private final ApiEndpoint endpoint;
    private final BenchNamespace namespace;
    private HttpConnections connection;
    private long lastUseNanos = System.nanoTime();

    private ApiUser(ApiEndpoint endpoint, BenchNamespace namespace)
            throws IOException, InterruptedException {
        this.endpoint = endpoint;
        this.namespace = namespace;
        this.connection = connect(HttpProtocol.HTTP_2, 1);
    }

    /// Creates a service account with all permissions. The administrator would not do, because its
    /// group is exempt from limits.
    static ApiUser create(ApiEndpoint admin) throws IOException, InterruptedException {
        try (HttpConnections asAdmin = connect(admin, HttpProtocol.HTTP_2, 1)) {
            BenchNamespace namespace = BenchNamespace.create(asAdmin);
            String binding =
                    """
                    {"metadata":{"name":"%1$s"},"roleRef":{"kind":"ClusterRole",\
                    "name":"cluster-admin"},"subjects":[{"kind":"ServiceAccount",\
                    "name":"default","namespace":"%1$s"}]}\
                    """
                            .formatted(namespace.name());
            asAdmin.call(OutgoingRequest.post(RBAC + "/clusterrolebindings", binding)).await(201);
            var request =
                    OutgoingRequest.post(
                            namespace.serviceAccounts() + "/default/token",
                            "{\"spec\":{\"expirationSeconds\":2592000}}");
            String token = asAdmin.call(request).json(201).at("/status/token").asText();
            var user = new ApiUser(admin.withToken(token), namespace);
            user.repeatWhile(403, OutgoingRequest.get(namespace.configMaps()));
            return user;
        }
    }

    BenchNamespace namespace() {
        return namespace;
    }

    HttpConnections connect(HttpProtocol protocol, int inFlight)
            throws IOException, InterruptedException {
        return connect(endpoint, protocol, inFlight);
    }

    /// Opens one connection for HTTP/2, and one for each request in flight for HTTP/1.1.
    static HttpConnections connect(ApiEndpoint endpoint, HttpProtocol protocol, int inFlight)
            throws IOException, InterruptedException {
        var connector = new HttpConnector(endpoint, protocol);
        return switch (protocol) {
            case HTTP_1_1 -> connector.open(inFlight, 1);
            case HTTP_2 -> withSettings(connector.open(1, inFlight));
        };
    }

    /// Waits for one response, because the server's limit of streams is known only then.
    private static HttpConnections withSettings(HttpConnections connection)
            throws IOException, InterruptedException {
        return Startup.run(closer -> {
            closer.add(connection).call(OutgoingRequest.get("/livez")).await(200);
            return connection;
        });
    }

    /// Returns the body of the response.
    ///
    /// @throws IOException unless the request succeeds
    String call(OutgoingRequest request) throws IOException, InterruptedException {
        return connection().call(request).await(200, 201);
    }

    /// Repeats a request for as long as it gets this status code.
    ///
    /// @throws IOException unless it succeeds in the end
    void repeatWhile(int code, OutgoingRequest request) throws IOException, InterruptedException {
        connection().awaitStatus(request, PATIENCE, 200, code);
    }

    /// Replaces an idle connection, because the gateway closes those.
    private HttpConnections connection() throws IOException, InterruptedException {
        if (System.nanoTime() - lastUseNanos > LONGEST_IDLE.toNanos()) {
            HttpConnections idle = connection;
            connection = connect(HttpProtocol.HTTP_2, 1);
            idle.close();
        }
        lastUseNanos = System.nanoTime();
        return connection;
    }

    @Override
    public void close() {
        connection.close();
    }
}
