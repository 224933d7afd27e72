package io.leme.gateway.http.connect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.connect.Kubelet.CommandRequest;
import io.leme.gateway.http.connect.ProxyRequest.ProxyName;
import io.leme.gateway.http.session.PortServer;
import io.leme.gateway.http.session.SpdyCommandClient;
import io.leme.gateway.http.session.StreamOptions;
import io.leme.gateway.http.session.Subprotocols;
import io.leme.gateway.http.session.WebSocketTunnel;
import io.leme.gateway.http.wire.BackendRequest;
import io.leme.gateway.http.wire.BackendResponse;
import io.leme.gateway.http.wire.ByteRelay;
import io.leme.gateway.http.wire.UpgradeRequest;
import io.leme.machinery.meta.ObjectMeta;
import io.leme.machinery.meta.option.PodLogOptions;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// A kubelet on the network. Upgraded connections are passed through.
///
/// A kubelet that does not declare the feature `ExtendWebSocketsToKubelet` knows neither version 5
/// of the remote command protocol nor tunnels. The gateway speaks these with the client, and SPDY
/// with the kubelet.
record RealKubelet(String host, int port, boolean speaksWebSocket, Backends backends)
        implements Kubelet {
    private static final int DEFAULT_PORT = 10250;
    private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(2);

    /// @throws ApiException if the node has no address of the preferred types
    static RealKubelet of(ObjectNode node, Backends backends) {
        JsonNode status = node.path("status");
        List<String> types = backends.settings().addressTypes();
        String host =
                types.stream()
                        .flatMap(type -> addresses(status, type))
                        .findFirst()
                        .orElseThrow(() ->
                                ApiErrors.unknown(
                                        "no preferred addresses found; known addresses: "
                                                + status.path("addresses")));
        int port = status.at("/daemonEndpoints/kubeletEndpoint/Port").asInt(0);
        boolean speaksWebSocket =
                status.path("declaredFeatures")
                        .valueStream()
                        .anyMatch(each -> each.asText().equals("ExtendWebSocketsToKubelet"));
        boolean valid = port > 0 && port <= Character.MAX_VALUE;
        return new RealKubelet(host, valid ? port : DEFAULT_PORT, speaksWebSocket, backends);
    }

    private static Stream<String> addresses(JsonNode status, String type) {
        return status.path("addresses")
                .valueStream()
                .filter(each -> each.path("type").asText().equals(type))
                .map(each -> each.path("address").asText(""))
                .filter(address -> !address.isEmpty());
    }

    @Override
    public long keptBytes(ObjectNode pod) {
        return 0;
    }

    @Override
    public InputStream log(
            ObjectNode pod, String container, PodLogOptions options, boolean verified) {
        String target = target("containerLogs", pod, "/" + container, options.parameters());
        try {
            BackendResponse response = send("GET", target, List.of(), verified);
            if (response.code() / 100 != 2) {
                throw logFailure(response.code(), response.errorText(), ObjectMeta.of(pod).name());
            }
            return response.body();
        } catch (IOException e) {
            throw ApiErrors.unknown(
                    "Get \"https://" + authority() + target + "\": " + BackendFailure.describe(e));
        }
    }

    private static ApiException logFailure(int code, String text, String pod) {
        String subject = " ( pods/log " + pod + ")";
        return switch (code) {
            case 400 -> ApiErrors.badRequest(text);
            case 401 ->
                    ApiErrors.of(
                            StatusReason.UNAUTHORIZED,
                            "the server has asked for the client to provide credentials" + subject);
            case 403 -> ApiErrors.of(StatusReason.FORBIDDEN, text + subject);
            case 404 ->
                    ApiErrors.of(
                            StatusReason.NOT_FOUND,
                            "the server could not find the requested resource" + subject);
            case 500 -> ApiErrors.internal(text);
            default -> ApiErrors.internal("the kubelet answered " + code + ": " + text);
        };
    }

    @Override
    public Reply command(CommandRequest request, UpgradeRequest upgrade) {
        String action = request.command().isPresent() ? "exec" : "attach";
        String target =
                target(action, request.pod(), "/" + request.container(), parameters(request));
        if (!needsSpdy(upgrade, Subprotocols.COMMAND_V5)) {
            return upgrade(target, upgrade, ProxyRequest::relay);
        }
        return upgrade(
                target,
                UpgradeRequest.spdy(List.of(Subprotocols.COMMAND_V4)),
                response ->
                        Subprotocols.command(
                                upgrade,
                                request.streams(),
                                new SpdyCommandClient(response.connection(), request.streams())));
    }

    private static List<String> parameters(CommandRequest request) {
        StreamOptions streams = request.streams();
        List<String> parameters = new ArrayList<>();
        for (String word : request.command().orElse(List.of())) {
            parameters.add("command=" + URLEncoder.encode(word, StandardCharsets.UTF_8));
        }
        Stream.of(
                        streams.stdin() ? "input=1" : "",
                        streams.stdout() ? "output=1" : "",
                        streams.stderr() ? "error=1" : "",
                        streams.tty() ? "tty=1" : "")
                .filter(each -> !each.isEmpty())
                .forEach(parameters::add);
        return parameters;
    }

    @Override
    public Reply portForward(ObjectNode pod, List<Integer> ports, UpgradeRequest upgrade) {
        List<String> parameters = ports.stream().map(each -> "port=" + each).toList();
        String target = target("portForward", pod, "", parameters);
        if (!needsSpdy(upgrade, Subprotocols.TUNNELLED_PORT_FORWARD)) {
            return upgrade(target, upgrade, ProxyRequest::relay);
        }
        return upgrade(
                target,
                UpgradeRequest.spdy(List.of(Subprotocols.PORT_FORWARD)),
                response ->
                        upgrade.accept(
                                Subprotocols.TUNNELLED_PORT_FORWARD,
                                new WebSocketTunnel(new ByteRelay(response.connection()))));
    }

    private boolean needsSpdy(UpgradeRequest upgrade, String newSubprotocol) {
        return !speaksWebSocket
                && upgrade.isWebSocket()
                && upgrade.subprotocols().contains(newSubprotocol);
    }

    /// @param accepted gives the reply if the kubelet has upgraded the connection
    private Reply upgrade(
            String target, UpgradeRequest upgrade, Function<BackendResponse, Reply> accepted) {
        try {
            String method = upgrade.isWebSocket() ? "GET" : "POST";
            BackendResponse response = send(method, target, upgrade.fields(), true);
            return response.isUpgrade()
                    ? accepted.apply(response)
                    : ProxyRequest.refusedUpgrade(response);
        } catch (IOException e) {
            throw ApiErrors.unknown(
                    "error dialing backend: " + authority() + ": " + BackendFailure.describe(e));
        }
    }

    private BackendResponse send(
            String method, String target, List<HttpField> upgrade, boolean verified)
            throws IOException {
        List<HttpField> fields = new ArrayList<>(upgrade);
        fields.addFirst(new HttpField("Host", authority()));
        return backends.toKubelet(InetSocketAddress.createUnresolved(host, port), verified)
                .send(new BackendRequest(method, target, fields, new byte[0]), RESPONSE_TIMEOUT);
    }

    private String authority() {
        return Backends.authority(InetSocketAddress.createUnresolved(host, port));
    }

    /// The names need no encoding, because validation allows only those of DNS.
    private static String target(
            String action, ObjectNode pod, String rest, List<String> parameters) {
        ObjectMeta meta = ObjectMeta.of(pod);
        String path = "/" + action + "/" + meta.namespace() + "/" + meta.name() + rest;
        return parameters.isEmpty() ? path : path + "?" + String.join("&", parameters);
    }

    /// Presents the gateway's client certificate only to the kubelet's own port.
    @Override
    public Reply proxy(ProxyRequest request) {
        ProxyName name = request.name();
        int asked = name.port().isEmpty() ? port : PortServer.port(name.port());
        InetSocketAddress address = backends.proxyTarget(host, asked);
        return request.send(
                address,
                () ->
                        asked == port
                                ? backends.toKubelet(address, true)
                                : backends.toProxyTarget(address, name.secure()));
    }
}
