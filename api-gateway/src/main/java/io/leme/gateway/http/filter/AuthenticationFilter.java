package io.leme.gateway.http.filter;

import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authz.BuiltInRules;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.meta.status.ApiErrors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates the caller. Requests without credentials reach only the paths that are open to
/// all, such as health and version. Invalid credentials are refused with 401 everywhere, before a
/// response could show what exists.
final class AuthenticationFilter implements Filter {
    private static final Logger LOG = LoggerFactory.getLogger(AuthenticationFilter.class);

    private final Authenticator authenticator;

    AuthenticationFilter(Authenticator authenticator) {
        this.authenticator = authenticator;
    }

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        Credentials credentials = exchange.request().credentials();
        switch (authenticator.authenticate(credentials)) {
            case AuthenticationResult.Known(var user, _) -> exchange.setUser(user);
            case AuthenticationResult.Absent _
                    when credentials.areAbsent() && isOpen(exchange) -> {}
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

    private static boolean isOpen(Exchange exchange) {
        return BuiltInRules.isOpenToAll(exchange.request().path());
    }
}
