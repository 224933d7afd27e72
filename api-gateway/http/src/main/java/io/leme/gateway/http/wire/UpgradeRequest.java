package io.leme.gateway.http.wire;

import io.leme.common.digest.Digests;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.StatusReason;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A request to switch to WebSocket or SPDY.
///
/// @param subprotocols those that the client offers, the preferred one first
/// @param key of a WebSocket handshake
public record UpgradeRequest(Protocol protocol, List<String> subprotocols, String key) {
    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

    /// Browsers send their token as a subprotocol, which must not reach a backend.
    private static final String TOKEN_PREFIX = "base64url.bearer.authorization.k8s.io.";

    /// A protocol that a connection may switch to.
    public enum Protocol {
        WEBSOCKET("websocket", "Sec-WebSocket-Protocol"),
        SPDY("SPDY/3.1", "X-Stream-Protocol-Version");

        private final String token;
        private final String subprotocolField;

        Protocol(String token, String subprotocolField) {
            this.token = token;
            this.subprotocolField = subprotocolField;
        }
    }

    public UpgradeRequest {
        subprotocols = List.copyOf(subprotocols);
    }

    public static UpgradeRequest spdy(List<String> subprotocols) {
        return new UpgradeRequest(Protocol.SPDY, subprotocols, "");
    }

    /// A SPDY upgrade is recognized by `X-Stream-Protocol-Version`, which kubelets require too,
    /// because Armeria drops the `Upgrade` header unless it names WebSocket.
    ///
    /// @throws ApiException BadRequest if a WebSocket handshake is not valid
    public static Optional<UpgradeRequest> of(Request request) {
        if (!request.header("upgrade").equalsIgnoreCase(Protocol.WEBSOCKET.token)) {
            List<String> offered = offered(request, Protocol.SPDY);
            return offered.isEmpty() ? Optional.empty() : Optional.of(spdy(offered));
        }
        String key = request.header("sec-websocket-key");
        if (key.isEmpty() || !request.header("sec-websocket-version").equals("13")) {
            throw ApiErrors.badRequest("a WebSocket handshake needs a key and the version 13");
        }
        return Optional.of(
                new UpgradeRequest(Protocol.WEBSOCKET, offered(request, Protocol.WEBSOCKET), key));
    }

    private static List<String> offered(Request request, Protocol protocol) {
        return request.headers(protocol.subprotocolField.toLowerCase(Locale.ROOT)).stream()
                .flatMap(value -> Stream.of(value.split(",")))
                .map(String::strip)
                .filter(each -> !each.isEmpty() && !each.startsWith(TOKEN_PREFIX))
                .toList();
    }

    public boolean isWebSocket() {
        return protocol == Protocol.WEBSOCKET;
    }

    /// The client's first choice of the supported subprotocols; an empty name if it offers none.
    ///
    /// @throws ApiException Forbidden, as from kubelets, if it offers only others
    public String choose(List<String> supported) {
        if (subprotocols.isEmpty()) {
            return "";
        }
        return subprotocols.stream()
                .filter(supported::contains)
                .findFirst()
                .orElseThrow(() ->
                        ApiErrors.of(
                                StatusReason.FORBIDDEN,
                                ("unable to negotiate protocol: client supports %s,"
                                                + " server accepts %s")
                                        .formatted(subprotocols, supported)));
    }

    /// The header fields that ask a backend for the same upgrade.
    public List<HttpField> fields() {
        List<HttpField> fields = switching();
        if (isWebSocket()) {
            fields.add(new HttpField("Sec-WebSocket-Key", key));
            fields.add(new HttpField("Sec-WebSocket-Version", "13"));
            if (!subprotocols.isEmpty()) {
                fields.add(
                        new HttpField(protocol.subprotocolField, String.join(", ", subprotocols)));
            }
        } else {
            subprotocols.forEach(
                    each -> fields.add(new HttpField(protocol.subprotocolField, each)));
        }
        return fields;
    }

    /// @param subprotocol empty for none
    public Reply accept(String subprotocol, Reply.Session session) {
        List<HttpField> fields = switching();
        if (isWebSocket()) {
            fields.add(new HttpField("Sec-WebSocket-Accept", proofOfKey()));
        }
        if (!subprotocol.isEmpty()) {
            fields.add(new HttpField(protocol.subprotocolField, subprotocol));
        }
        return new Reply.Upgrade(fields, session);
    }

    private List<HttpField> switching() {
        List<HttpField> fields = new ArrayList<>();
        fields.add(new HttpField("Connection", "Upgrade"));
        fields.add(new HttpField("Upgrade", protocol.token));
        return fields;
    }

    private String proofOfKey() {
        byte[] text = (key + KEY_SUFFIX).getBytes(StandardCharsets.US_ASCII);
        return Base64.getEncoder().encodeToString(Digests.sha1().digest(text));
    }
}
