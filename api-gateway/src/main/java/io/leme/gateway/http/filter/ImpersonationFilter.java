package io.leme.gateway.http.filter;

import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import java.util.Optional;

/// Lets authorized users impersonate others (`kubectl --as`). The headers are never ignored: a
/// request that names another user runs as that user, or is refused.
final class ImpersonationFilter implements Filter {
    private final Authorizer authorizer;

    ImpersonationFilter(Authorizer authorizer) {
        this.authorizer = authorizer;
    }

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        Optional<ImpersonationHeaders> headers = ImpersonationHeaders.of(exchange.request());
        if (headers.isPresent()) {
            for (Action action : headers.get().actions()) {
                Decision decision = authorizer.decide(exchange.user(), action);
                if (!(decision instanceof Decision.Allowed)) {
                    throw AuthorizationFilter.forbidden(
                            exchange.user().name(), action, decision.reason());
                }
            }
            exchange.setUser(headers.get().user());
        }
        return next.handle(exchange);
    }
}
