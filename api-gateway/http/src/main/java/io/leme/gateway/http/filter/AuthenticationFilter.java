package io.leme.gateway.http.filter;

import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authz.BuiltInRules;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates the caller. Requests without credentials reach only the paths that are open to
/// all, such as health and version. Invalid credentials are refused with 401 everywhere, before a
/// response could show what exists.
final class AuthenticationFilter implements Filter {
    private static final Logger LOG = LoggerFactory.getLogger(AuthenticationFilter.class);
    private static final String SPACED = "bearer  ";
    private static final String SPACE_WARNING =
            "the provided Authorization header contains extra space before the bearer token, and is"
                    + " ignored";

    private final Authenticator authenticator;

    AuthenticationFilter(Authenticator authenticator) {
        this.authenticator = authenticator;
    }

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        switch (authenticate(exchange)) {
            case AuthenticationResult.Known(var user, _) -> exchange.setUser(user);
            case AuthenticationResult.Absent _ when isOpen(exchange) -> {}
            case AuthenticationResult.AnonymousOn(var paths)
                    when paths.contains(exchange.request().path()) -> {}
            case AuthenticationResult.Absent _, AuthenticationResult.AnonymousOn _ ->
                    throw ApiErrors.unauthorized();
            case AuthenticationResult.Refused(String reason) -> {
                LOG.info("Refused a caller from {}: {}", exchange.request().remote(), reason);
                throw ApiErrors.unauthorized();
            }
        }
        return next.handle(exchange);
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
        if (result instanceof AuthenticationResult.Known(var user, _)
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
}
