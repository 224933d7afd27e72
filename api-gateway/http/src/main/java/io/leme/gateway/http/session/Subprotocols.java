package io.leme.gateway.http.session;

import io.leme.gateway.http.Reply;
import io.leme.gateway.http.wire.UpgradeRequest;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;

/// Chooses the session for an upgrade by its subprotocol.
public final class Subprotocols {
    /// The first protocol for commands in which a WebSocket client can end the standard input.
    public static final String COMMAND_V5 = "v5.channel.k8s.io";

    public static final String COMMAND_V4 = "v4.channel.k8s.io";
    public static final String PORT_FORWARD = "portforward.k8s.io";

    /// SPDY frames in binary WebSocket messages.
    public static final String TUNNELLED_PORT_FORWARD = "SPDY/3.1+" + PORT_FORWARD;

    private static final String COMMAND_V1 = "channel.k8s.io";
    private static final String BASE64_V4 = "v4.base64.channel.k8s.io";

    private static final List<String> SPDY_COMMANDS =
            List.of(COMMAND_V4, "v3.channel.k8s.io", "v2.channel.k8s.io", COMMAND_V1);
    private static final List<String> WEBSOCKET_COMMANDS =
            List.of(COMMAND_V5, COMMAND_V4, BASE64_V4, COMMAND_V1, "base64.channel.k8s.io");
    private static final List<String> WEBSOCKET_PORTS =
            List.of(TUNNELLED_PORT_FORWARD, COMMAND_V4, BASE64_V4);
    private static final List<String> WEBSOCKET_LOGS =
            List.of("binary.k8s.io", "base64.binary.k8s.io");

    private Subprotocols() {}

    public static Reply command(UpgradeRequest request, StreamOptions options, RemoteProcess run) {
        String chosen = request.choose(request.isWebSocket() ? WEBSOCKET_COMMANDS : SPDY_COMMANDS);
        int version = chosen.startsWith("v") ? chosen.charAt(1) - '0' : 1;
        return request.accept(
                chosen,
                request.isWebSocket()
                        ? new ChannelCommandSession(version, isBase64(chosen), options, run)
                        : new SpdyCommandSession(version, options, run));
    }

    /// @param ports for clients that use channels; others name a port in each stream
    public static Reply portForward(
            UpgradeRequest request, List<Integer> ports, PortServer server) {
        var spdy = new SpdyPortSession(server);
        if (!request.isWebSocket()) {
            return request.accept(request.choose(List.of(PORT_FORWARD)), spdy);
        }
        String chosen = request.choose(WEBSOCKET_PORTS);
        return request.accept(
                chosen,
                chosen.equals(TUNNELLED_PORT_FORWARD)
                        ? new WebSocketTunnel(spdy)
                        : new ChannelPortSession(isBase64(chosen), ports, server));
    }

    /// @param log called only if the upgrade is accepted; the session closes the stream
    public static Reply log(UpgradeRequest request, Supplier<InputStream> log) {
        String chosen = request.choose(WEBSOCKET_LOGS);
        return request.accept(chosen, new WebSocketLogSession(isBase64(chosen), log.get()));
    }

    private static boolean isBase64(String subprotocol) {
        return subprotocol.contains("base64");
    }
}
