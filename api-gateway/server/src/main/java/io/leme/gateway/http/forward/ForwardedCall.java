package io.leme.gateway.http.forward;

import io.leme.gateway.aggregation.RemoteConnections;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.wire.BackendConnection;
import io.leme.gateway.http.wire.BackendRequest;
import io.leme.gateway.http.wire.BackendResponse;
import io.leme.gateway.http.wire.ByteRelay;
import io.leme.gateway.http.wire.UpgradeRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Sends the request of a caller to an aggregated API server, and passes the response on.
///
/// @param connections of an available server
record ForwardedCall(Exchange exchange, RemoteConnections connections) {
    private static final int REDIRECTION = 3;
    private static final int FIRST_ERROR = 400;
    private static final int BAD_GATEWAY = 502;

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final Duration RESPONSE_LIMIT = Duration.ofMinutes(5);

    /// Clients ask for all lists of resources before they do anything else.
    private static final Duration DISCOVERY_LIMIT = Duration.ofSeconds(5);

    private static final Pattern DISCOVERY = Pattern.compile("/apis/[^/]+/[^/]+/?");

    /// Fields of a response that describe one connection, those that the gateway sets, and those of
    /// CORS, with which a server could open the API to scripts of other origins.
    private static final Pattern DROPPED =
            Pattern.compile(
                    ":.*|access-control-allow-.*|audit-id|cache-control|connection|content-length"
                            + "|date|keep-alive|proxy-.*|trailer|transfer-encoding|upgrade");

    /// The JDK's client writes `?` for every character of a header field that is not ASCII, which
    /// would be the name of another user. Such requests have a connection of their own.
    Reply send() throws IOException, InterruptedException {
        var request = new ForwardedRequest(exchange);
        List<HttpField> fields = request.fields();
        byte[] body = exchange.request().body().get();
        if (fields.stream().allMatch(each -> each.value().chars().allMatch(c -> c < 0x80))) {
            return sendPooled(request.target(), fields, body);
        }

        BackendResponse response = sendAlone(request.target(), fields, body);
        if (response.isUpgrade()) {
            response.connection().close();
            throw new IOException("an upgrade that was not requested");
        }
        return reply(response.code(), response.fields(), response.body());
    }

    private Reply sendPooled(String target, List<HttpField> fields, byte[] body)
            throws IOException, InterruptedException {
        BodyPublisher content =
                body.length == 0 ? BodyPublishers.noBody() : BodyPublishers.ofByteArray(body);
        URI uri = RemoteConnections.uri(connections.address(), target);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).method(exchange.request().method(), content);
        fields.forEach(each -> request.header(each.name(), each.value()));
        if (DISCOVERY.matcher(exchange.info().path()).matches()) {
            request.timeout(DISCOVERY_LIMIT);
        }
        HttpResponse<InputStream> response =
                connections
                        .client(uri)
                        .send(request.build(), HttpResponse.BodyHandlers.ofInputStream());

        List<HttpField> answered = new ArrayList<>();
        response.headers()
                .map()
                .forEach((name, values) ->
                        values.forEach(value -> answered.add(new HttpField(name, value))));
        return reply(response.statusCode(), answered, response.body());
    }

    /// Relays the bytes of both directions if the server agrees to the upgrade. Else the connection
    /// to the server is closed, because the caller could send it further requests as anybody.
    Reply upgrade(UpgradeRequest upgrade) throws IOException {
        var request = new ForwardedRequest(exchange);
        List<HttpField> fields = new ArrayList<>(request.fields());
        fields.addAll(upgrade.fields());
        // Armeria takes all that follows the header of a WebSocket handshake for a body.
        BackendResponse response = sendAlone(request.target(), fields, new byte[0]);
        if (response.isUpgrade()) {
            List<HttpField> answered = kept(response.fields());
            answered.add(new HttpField("connection", "Upgrade"));
            answered.add(new HttpField("upgrade", response.field("upgrade")));
            return new Reply.Upgrade(answered, new ByteRelay(response.connection()));
        }
        if (response.code() < FIRST_ERROR) {
            response.connection().close();
            throw new IOException("invalid upgrade response: status code " + response.code());
        }
        return new Reply.Full(
                response.code(),
                kept(response.fields()),
                response.errorText().getBytes(StandardCharsets.UTF_8));
    }

    private BackendResponse sendAlone(String target, List<HttpField> fields, byte[] body)
            throws IOException {
        InetSocketAddress address = connections.address();
        List<HttpField> all = new ArrayList<>(fields);
        all.addFirst(new HttpField("host", RemoteConnections.uri(address, "").getRawAuthority()));
        return BackendConnection.open(address, Optional.of(connections.tls(address)), CONNECT_LIMIT)
                .send(
                        new BackendRequest(exchange.request().method(), target, all, body),
                        RESPONSE_LIMIT);
    }

    private Reply reply(int code, List<HttpField> answered, InputStream content) {
        var body = new ForwardedBody(content);
        List<HttpField> fields = kept(answered);
        if (code / 100 == REDIRECTION
                && fields.stream().anyMatch(each -> each.name().equals("location"))) {
            body.stop();
            return Reply.text(
                    BAD_GATEWAY,
                    "the backend attempted to redirect this request, which is not permitted\n");
        }
        if (exchange.request().method().equals("HEAD")) {
            body.stop();
            return new Reply.Full(code, fields, new byte[0]);
        }
        return exchange.info().isLongRunning()
                ? new Reply.Stream(code, fields, body)
                : new Reply.Chunked(code, fields, body);
    }

    private static List<HttpField> kept(List<HttpField> answered) {
        List<HttpField> fields = new ArrayList<>();
        for (HttpField each : answered) {
            String name = each.name().toLowerCase(Locale.ROOT);
            if (!DROPPED.matcher(name).matches()) {
                fields.add(new HttpField(name, each.value()));
            }
        }
        return fields;
    }
}
