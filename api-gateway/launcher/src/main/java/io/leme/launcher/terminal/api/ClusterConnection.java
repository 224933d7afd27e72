package io.leme.launcher.terminal.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.common.net.ConnectionFailure;
import io.leme.gateway.configfile.ConfigFileException;
import io.leme.gateway.kubeconfig.ClientKubeconfig;
import io.leme.gateway.outbound.HttpUrl;
import io.leme.gateway.outbound.OutboundClient;
import io.leme.gateway.outbound.OutboundRequest;
import io.leme.gateway.outbound.OutboundResponse;
import io.leme.launcher.terminal.text.Terminal;
import io.leme.machinery.codec.JsonText;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLException;

/// Sends requests with JSON to an API server. The server's warnings are shown once each.
///
/// All methods throw a [RefusedRequest] for an answer that is an error, and another
/// [TerminalFailure] if there is no answer.
///
/// Threads: one.
public final class ClusterConnection implements AutoCloseable {
    public static final String JSON = "application/json";

    private static final Duration REQUEST_TIMEOUT = Duration.ofMinutes(2);
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int MAX_ATTEMPTS = 5;
    private static final int MAX_REMEMBERED_WARNINGS = 100;

    private final ClientKubeconfig config;
    private final Map<String, List<String>> headers;
    private final Terminal terminal;
    private final Set<String> warnings = new HashSet<>();
    private ClientKubeconfig.Connection connection;
    private OutboundClient client;
    private boolean hasAnswered;

    ClusterConnection(
            ClientKubeconfig config, Map<String, List<String>> headers, Terminal terminal) {
        this.config = config;
        this.headers = headers;
        this.terminal = terminal;
        this.connection = connect(config, terminal);
        this.client = new OutboundClient(Map.of(), connection.library());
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

    /// Whether a warning of the server has had this text in it.
    public boolean hasWarned(String text) {
        return warnings.stream().anyMatch(each -> each.contains(text));
    }

    public ObjectNode get(ApiPath path) {
        return get(path, JSON);
    }

    /// @param accept a media type whose text is JSON
    public ObjectNode get(ApiPath path, String accept) {
        return call(path, request -> request.with("accept", accept));
    }

    public ObjectNode post(ApiPath path, ObjectNode body) {
        return send("POST", path, JSON, body);
    }

    public ObjectNode send(String method, ApiPath path, String contentType, JsonNode body) {
        return call(
                path,
                request ->
                        request.with("accept", JSON)
                                .with("content-type", contentType)
                                .withMethod(method, List.of(JsonText.compact(body))));
    }

    /// Sends one GET with these credentials to any server of the cluster, and takes any status.
    public CompletableFuture<OutboundResponse<String>> probe(
            String server, ApiPath path, Duration patience, int maxBytes) {
        return client.fetchText(request(server, path), patience, maxBytes);
    }

    @Override
    public void close() {
        client.closeIdle();
    }

    private static ClientKubeconfig.Connection connect(ClientKubeconfig config, Terminal terminal) {
        try {
            return config.connect(
                    config.execPlugin().map(each -> ExecCredentials.of(each, terminal)));
        } catch (ConfigFileException unusable) {
            throw new TerminalFailure("the kubeconfig " + unusable.getMessage());
        }
    }

    /// Repeats only what the server has refused without acting on it: a request for which it had no
    /// room, or whose credentials from a plugin have expired.
    private ObjectNode call(ApiPath path, UnaryOperator<OutboundRequest> details) {
        try {
            OutboundResponse<byte[]> response = exchange(path, details);
            if (response.status() == HttpURLConnection.HTTP_UNAUTHORIZED
                    && config.execPlugin().isPresent()) {
                connection = connect(config, terminal);
                client.closeIdle();
                client = new OutboundClient(Map.of(), connection.library());
                response = exchange(path, details);
            }
            for (int i = 1; i < MAX_ATTEMPTS && response.status() == TOO_MANY_REQUESTS; i++) {
                Thread.sleep(Duration.ofSeconds(i));
                response = exchange(path, details);
            }
            response.fields().stream()
                    .filter(field -> field.getKey().equals("warning"))
                    .forEach(field -> warn(field.getValue()));
            return result(response);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new TerminalFailure("interrupted");
        }
    }

    private OutboundResponse<byte[]> exchange(ApiPath path, UnaryOperator<OutboundRequest> details)
            throws InterruptedException {
        OutboundRequest request = details.apply(request(server(), path));
        try {
            var response = client.stream(request, REQUEST_TIMEOUT);
            try (InputStream body = response.body()) {
                return response.withBody(body.readAllBytes());
            }
        } catch (IOException e) {
            String reason = ConnectionFailure.describe(e);
            if (String.valueOf(e.getMessage()).matches("(?s)(dial|proxyconnect) tcp.*")) {
                throw new TerminalFailure(
                        "can't connect to " + server() + ": " + reason,
                        "Start the server, or choose another with --context or --kubeconfig.");
            }
            if (e instanceof SSLException || e.getCause() instanceof SSLException) {
                throw new TerminalFailure(
                        "TLS with " + server() + " failed: " + reason,
                        "Check that the kubeconfig's certificates are those of this server.");
            }
            throw new TerminalFailure(
                    "no answer from " + server() + ": " + reason,
                    request.method().equals("GET") ? "" : "The request may have taken effect.");
        }
    }

    private OutboundRequest request(String server, ApiPath path) {
        try {
            List<Map.Entry<String, String>> fields = new ArrayList<>();
            headers.forEach((name, values) ->
                    values.forEach(
                            value -> fields.add(Map.entry(name.toLowerCase(Locale.ROOT), value))));
            String authorization = connection.authorization().value();
            if (!authorization.isEmpty()) {
                fields.add(Map.entry("authorization", authorization));
            }
            HttpUrl url = HttpUrl.parse(server + path.text());
            return new OutboundRequest("GET", url, fields, List.of(), connection.options());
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

    private ObjectNode result(OutboundResponse<byte[]> response) {
        int code = response.status();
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
}
