package io.leme.gateway.http.filter;

import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.authz.BuiltInRules;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates the caller. Requests without credentials reach only the paths that are open to
/// all, such as health and version. Invalid credentials are refused with 401 everywhere, before a
/// response could show what exists.
record AuthenticationFilter(Authenticator authenticator) implements Filter {
    private static final Logger LOG = LoggerFactory.getLogger(AuthenticationFilter.class);
    private static final String SPACED = "bearer  ";
    private static final String SPACE_WARNING =
            "the provided Authorization header contains extra space before the bearer token, and is"
                    + " ignored";

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        switch (authenticate(exchange)) {
            case AuthenticationResult.Known(var user, _, var revocation, var expires) -> {
                requireNotRevoked(exchange, revocation);
                exchange.setUser(user);
                exchange.setExpiry(expires);
            }
            case AuthenticationResult.Absent _ when isOpen(exchange) -> {}
            case AuthenticationResult.AnonymousOn(var paths)
                    when paths.contains(exchange.request().path()) -> {}
            case AuthenticationResult.Absent _, AuthenticationResult.AnonymousOn _ ->
                    throw ApiErrors.unauthorized();
            case AuthenticationResult.Refused(String reason, _) -> throw refusal(exchange, reason);
        }
        return next.handle(exchange);
    }

    /// Every protocol passes here with every request, so neither a connection nor a resumed TLS
    /// session keeps a verdict.
    private static void requireNotRevoked(Exchange exchange, RevocationCheck revocation) {
        if (revocation.equals(RevocationCheck.NONE)) {
            return;
        }
        switch (revocation.status()) {
            case REVOKED -> throw refusal(exchange, "the certificate is revoked");
            case UNKNOWN ->
                    throw ApiErrors.retryLater(
                            "the store has not confirmed that the certificate is not revoked");
            case GOOD -> {
                exchange.setRevocation(revocation);
                exchange.request().connection().accept(revocation);
            }
        }
    }

    private static ApiException refusal(Exchange exchange, String reason) {
        LOG.info("Refused a caller from {}: {}", exchange.request().remote(), reason);
        return ApiErrors.unauthorized();
    }

    /// A token in a WebSocket subprotocol counts if no other credential is valid.
    private AuthenticationResult authenticate(Exchange exchange) {
        Request request = exchange.request();
        if (request.credentials().bearerToken().isEmpty()
                && request.header("authorization")
                        .regionMatches(true, 0, SPACED, 0, SPACED.length())) {
            exchange.warn(SPACE_WARNING);
        }
        AuthenticationResult result = authenticate(request.credentials());
        if (result instanceof AuthenticationResult.Known(var user, _, _, _)
                && !user.equals(User.ANONYMOUS)) {
            return result;
        }
        return WebSocketToken.authenticate(request, this::authenticate).orElse(result);
    }

    private AuthenticationResult authenticate(Credentials credentials) {
        AuthenticationResult result = authenticator.authenticate(credentials);
        return result instanceof AuthenticationResult.Absent
                        && credentials.bearerToken().isPresent()
                ? AuthenticationResult.INVALID_TOKEN
                : result;
    }

    private static boolean isOpen(Exchange exchange) {
        return BuiltInRules.isOpenToAll(exchange.request().path());
    }

    /// A bearer token among the subprotocols of a WebSocket handshake, where browsers put it
    /// because they can't set headers.
    static final class WebSocketToken {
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
}
