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
import io.leme.gateway.outbound.DialOptions;
import io.leme.gateway.outbound.OutboundRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Sends the request of a caller to an aggregated API server, and passes the response on.
///
/// @param connections of an available server
record ForwardedCall(Exchange exchange, RemoteConnections connections) {
    private static final int REDIRECTION = 3;
    private static final int BAD_GATEWAY = 502;

    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final Duration RESPONSE_LIMIT = Duration.ofMinutes(5);

    /// The caller's deadline, or its disconnect, ends the wait.
    private static final Duration NO_LIMIT = Duration.ofDays(365);

    /// Clients ask for all lists of resources before they do anything else.
    private static final Duration DISCOVERY_LIMIT = Duration.ofSeconds(5);

    private static final Pattern DISCOVERY = Pattern.compile("/apis/[^/]+/[^/]+/?");

    /// Fields of a response that describe one connection, those that the gateway sets, and those of
    /// CORS, with which a server could open the API to scripts of other origins.
    private static final Pattern DROPPED =
            Pattern.compile(
                    ":.*|access-control-allow-.*|audit-id|cache-control|connection|content-length"
                            + "|date|keep-alive|proxy-.*|trailer|transfer-encoding|upgrade");

    Reply send() throws IOException, InterruptedException {
        var forwarded = new ForwardedRequest(exchange);
        OutboundRequest server = connections.request(forwarded.target());
        var request =
                new OutboundRequest(
                        exchange.request().method(),
                        server.url(),
                        forwarded.fields().stream()
                                .map(each -> Map.entry(each.name(), each.value()))
                                .toList(),
                        List.of(exchange.request().body().get()),
                        server.options());
        boolean discovery = DISCOVERY.matcher(exchange.info().path()).matches();
        var response = connections.client().stream(request, discovery ? DISCOVERY_LIMIT : NO_LIMIT);
        return reply(
                response.status(),
                response.fields().stream()
                        .map(each -> new HttpField(each.getKey(), each.getValue()))
                        .toList(),
                response.body());
    }

    /// Relays the bytes of both directions if the server agrees to the upgrade. Else the connection
    /// to the server is closed, because the caller could send it further requests as anybody.
    Reply upgrade(UpgradeRequest upgrade) throws IOException {
        var request = new ForwardedRequest(exchange);
        List<HttpField> fields = new ArrayList<>(request.fields());
        fields.addAll(upgrade.fields());
        BackendResponse response = requestUpgrade(request.target(), fields);
        if (response.isUpgrade()) {
            List<HttpField> answered = kept(response.fields());
            answered.add(new HttpField("connection", "Upgrade"));
            answered.add(new HttpField("upgrade", response.field("upgrade")));
            return new Reply.Upgrade(answered, new ByteRelay(response.connection()));
        }
        if (response.code() < Reply.FIRST_ERROR) {
            response.connection().close();
            throw new IOException("invalid upgrade response: status code " + response.code());
        }
        return new Reply.Full(
                response.code(),
                kept(response.fields()),
                response.errorText().getBytes(StandardCharsets.UTF_8));
    }

    /// As in kube-apiserver, an upgrade has a connection of its own, and ignores `HTTPS_PROXY`.
    private BackendResponse requestUpgrade(String target, List<HttpField> fields)
            throws IOException {
        OutboundRequest server = connections.request(target);
        DialOptions options = server.options();

        List<HttpField> all = new ArrayList<>(fields);
        all.addFirst(new HttpField("host", server.url().authority()));
        // Armeria takes all that follows the header of a WebSocket handshake for a body.
        return BackendConnection.open(
                        options.address().orElseThrow(),
                        options.serverName(),
                        Optional.of(options.tls()),
                        CONNECT_LIMIT,
                        options.egress())
                .send(
                        new BackendRequest(exchange.request().method(), target, all, new byte[0]),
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
