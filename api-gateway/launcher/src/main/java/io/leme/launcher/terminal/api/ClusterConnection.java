package io.leme.launcher.terminal.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.net.ConnectionFailure;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.kubeconfig.ClientKubeconfig;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.codec.JsonText;
import io.leme.machinery.pki.ClientTls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLHandshakeException;

/// Sends requests with JSON to an API server. The server's warnings are shown once each.
///
/// All methods throw a [RefusedRequest] for an answer that is an error, and another
/// [TerminalFailure] if there is no answer.
///
/// Threads: one.
public final class ClusterConnection implements AutoCloseable {
    public static final String JSON = "application/json";

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(2);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int MAX_ATTEMPTS = 5;
    private static final int MAX_REMEMBERED_WARNINGS = 100;

    private final ClientKubeconfig config;
    private final Map<String, List<String>> headers;
    private final Terminal terminal;
    private final Set<String> warnings = new HashSet<>();
    private ClientKubeconfig.Connection connection;
    private HttpClient client;
    private boolean hasAnswered;

    ClusterConnection(
            ClientKubeconfig config, Map<String, List<String>> headers, Terminal terminal) {
        this.config = config;
        this.headers = headers;
        this.terminal = terminal;
        this.connection = connect(config, terminal);
        this.client = client(connection);
    }

    /// The URL of the server, without a slash at its end.
    public String server() {
        return connection.server().replaceAll("/+$", "");
    }

    /// That of the context, or `default`.
    public String namespace() {
        return config.namespace().isEmpty() ? "default" : config.namespace();
    }

    /// Whether a request has succeeded.
    public boolean hasAnswered() {
        return hasAnswered;
    }

    public ObjectNode get(ApiPath path) {
        return get(path, JSON);
    }

    /// @param accept a media type whose text is JSON
    public ObjectNode get(ApiPath path, String accept) {
        return call(path, request -> request.header("Accept", accept).GET());
    }

    public ObjectNode post(ApiPath path, ObjectNode body) {
        return send("POST", path, JSON, body);
    }

    public ObjectNode send(String method, ApiPath path, String contentType, JsonNode body) {
        return call(
                path,
                request ->
                        request.header("Accept", JSON)
                                .header("Content-Type", contentType)
                                .method(
                                        method,
                                        BodyPublishers.ofByteArray(JsonText.compact(body))));
    }

    /// Sends one GET with these credentials to any server of the cluster, and takes any status.
    public CompletableFuture<HttpResponse<String>> probe(
            String server, ApiPath path, Duration patience, int maxBytes) {
        return client.sendAsync(
                        request(server, path, HttpRequest.Builder::GET),
                        BodyHandlers.limiting(BodyHandlers.ofString(), maxBytes))
                .orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    private static ClientKubeconfig.Connection connect(ClientKubeconfig config, Terminal terminal) {
        try {
            return config.connect(
                    config.execPlugin().map(each -> ExecCredentials.of(each, terminal)));
        } catch (ConfigFileException unusable) {
            throw new TerminalFailure("the kubeconfig " + unusable.getMessage());
        }
    }

    private static HttpClient client(ClientKubeconfig.Connection connection) {
        return connection
                .client()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
    }

    /// Repeats only what the server has refused without acting on it: a request for which it had no
    /// room, or whose credentials from a plugin have expired.
    private ObjectNode call(ApiPath path, UnaryOperator<HttpRequest.Builder> details) {
        try {
            HttpResponse<byte[]> response = exchange(path, details);
            if (response.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED
                    && config.execPlugin().isPresent()) {
                connection = connect(config, terminal);
                client.shutdownNow();
                client = client(connection);
                response = exchange(path, details);
            }
            for (int i = 1; i < MAX_ATTEMPTS && response.statusCode() == TOO_MANY_REQUESTS; i++) {
                Thread.sleep(Duration.ofSeconds(i));
                response = exchange(path, details);
            }
            response.headers().allValues("Warning").forEach(this::warn);
            return result(response);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new TerminalFailure("interrupted");
        }
    }

    private HttpResponse<byte[]> exchange(ApiPath path, UnaryOperator<HttpRequest.Builder> details)
            throws InterruptedException {
        HttpRequest request = request(server(), path, details);
        try {
            return client.send(request, BodyHandlers.ofByteArray());
        } catch (ConnectException | HttpConnectTimeoutException e) {
            throw new TerminalFailure(
                    "can't connect to " + server() + ": " + ConnectionFailure.describe(e),
                    "Start the server, or choose another with --context or --kubeconfig.");
        } catch (SSLHandshakeException e) {
            throw new TerminalFailure(
                    "TLS with " + server() + " failed: " + ConnectionFailure.describe(e),
                    "Check that the kubeconfig's certificates are those of this server.");
        } catch (IOException e) {
            throw new TerminalFailure(
                    "no answer from " + server() + ": " + ConnectionFailure.describe(e),
                    request.method().equals("GET") ? "" : "The request may have taken effect.");
        }
    }

    private HttpRequest request(
            String server, ApiPath path, UnaryOperator<HttpRequest.Builder> details) {
        try {
            var request =
                    HttpRequest.newBuilder(url(server + path.text())).timeout(REQUEST_TIMEOUT);
            headers.forEach((name, values) -> values.forEach(value -> request.header(name, value)));
            String authorization = connection.authorization().value();
            if (!authorization.isEmpty()) {
                request.header("Authorization", authorization);
            }
            return details.apply(request).build();
        } catch (IllegalArgumentException | IOException invalid) {
            throw new TerminalFailure("the request can't be sent: " + invalid.getMessage());
        }
    }

    private void warn(String header) {
        if (warnings.size() < MAX_REMEMBERED_WARNINGS && warnings.add(header)) {
            terminal.note(
                    "Warning: " + header.replaceAll("^\\d+ \\S+ \"|\"$", "").replace("\\\"", "\""));
        }
    }

    private ObjectNode result(HttpResponse<byte[]> response) {
        int code = response.statusCode();
        Optional<ObjectNode> body = parse(response.body());
        if (code == HttpURLConnection.HTTP_BAD_REQUEST
                && body.isEmpty()
                && server().startsWith("http:")) {
            throw new TerminalFailure(server() + " probably expects TLS: use https://");
        }
        if (code / 100 == 2) {
            hasAnswered = true;
            return body.orElseThrow(() ->
                    new TerminalFailure(
                            server() + " has answered with something other than a JSON object"));
        }
        throw new RefusedRequest(
                code,
                body.map(status -> status.at("/details/name").textValue()).orElse(""),
                body.map(status -> status.path("message").textValue())
                        .orElse(server() + " has answered with status " + code),
                code == HttpURLConnection.HTTP_UNAUTHORIZED
                        ? "The server does not accept the credentials of the kubeconfig."
                        : "");
    }

    private static Optional<ObjectNode> parse(byte[] body) {
        try {
            return Optional.of(JsonText.parseStored(body));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private URI url(String text) {
        URI url = URI.create(text);
        return client.sslParameters().getServerNames() == null ? url : ClientTls.byAddress(url);
    }
}
