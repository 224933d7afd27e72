package io.leme.gateway.http.filter;

import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Request;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A bearer token among the subprotocols of a WebSocket handshake, where browsers put it because
/// they can't set headers.
final class WebSocketToken {
    private static final String PREFIX = "base64url.bearer.authorization.k8s.io.";

    private WebSocketToken() {}

    /// Verifies the token of a request; empty if it has none.
    static Optional<AuthenticationResult> authenticate(Request request, Authenticator tokens) {
        if (!request.header("upgrade").equalsIgnoreCase("websocket")) {
            return Optional.empty();
        }
        List<String> offered =
                request.headers("sec-websocket-protocol").stream()
                        .flatMap(value -> Stream.of(value.split(",", -1)))
                        .map(String::strip)
                        .toList();
        List<String> found = offered.stream().filter(each -> each.startsWith(PREFIX)).toList();
        if (found.size() > 1) {
            return refused("multiple base64.bearer.authorization tokens specified");
        }
        if (found.isEmpty() || found.getFirst().equals(PREFIX)) {
            return Optional.empty();
        }
        // The response has to name a subprotocol, and must not repeat the token.
        if (offered.size() == 1) {
            return refused("missing additional subprotocol");
        }
        Optional<String> token = decoded(found.getFirst().substring(PREFIX.length()));
        return token.isEmpty()
                ? refused("invalid base64.bearer.authorization token encoding")
                : Optional.of(tokens.authenticate(new Credentials(List.of(), token)));
    }

    /// Empty unless the text is UTF-8 in Base64 for URLs, without padding.
    private static Optional<String> decoded(String text) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
            return text.endsWith("=")
                    ? Optional.empty()
                    : Optional.of(StandardCharsets.UTF_8.newDecoder().decode(bytes).toString());
        } catch (IllegalArgumentException | CharacterCodingException _) {
            return Optional.empty();
        }
    }

    private static Optional<AuthenticationResult> refused(String reason) {
        return Optional.of(new AuthenticationResult.Refused(reason));
    }
}
