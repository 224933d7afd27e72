package io.leme.gateway.keys.space;

import io.leme.client.kv.Author;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.filter.AuthorizationFilter;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.storage.WriteAuthor;
import io.leme.machinery.meta.User;
import java.util.List;

/// The sender of a request for keys that has passed the filters, which have authorized one verb.
///
/// Threads: that of the request.
public final class KeyCaller {
    private final Exchange exchange;
    private final RequestInfo.OfResource info;
    private final Handler recheck;
    private List<KeyRight> rights = List.of();

    /// @param recheck runs the filters that decide about access on a new exchange, and throws if
    ///   they refuse it
    public KeyCaller(Exchange exchange, Handler recheck) {
        this.exchange = exchange;
        this.info = (RequestInfo.OfResource) exchange.info();
        this.recheck = recheck;
    }

    public Exchange exchange() {
        return exchange;
    }

    public String namespace() {
        return info.namespace();
    }

    /// @throws ApiException Forbidden unless the caller has all these rights
    public void require(List<KeyRight> needed) {
        rights = needed;
        requireRights(exchange);
    }

    /// The past beyond the window of the ordinary API needs the right to the history of objects
    /// too.
    void requireHistory() {
        require(exchange, history());
    }

    /// An earlier namespace of the same name may have been another tenant's, so its keys need the
    /// right in all namespaces.
    void requireEarlierNamespace() {
        requireHistory();
        require(exchange, KeyRight.LIST.action(""));
    }

    boolean mayReadHistory() {
        return isAllowed(exchange, history());
    }

    /// @throws ApiException if the credentials or the rights no longer hold, or can't be confirmed
    void confirm() {
        var again = new Exchange(exchange.request());
        again.setInfo(info);
        var _ = recheck.handle(again);
        requireRights(again);
    }

    /// Equal for callers that [#confirm] decides alike.
    Object access() {
        return List.of(
                exchange.request().credentials(),
                exchange.user(),
                exchange.impersonator(),
                info,
                rights);
    }

    Author author() {
        return new Author(
                exchange.user().name(),
                WriteAuthor.clientOf(exchange.request().header("user-agent")),
                info.verb(),
                exchange.auditId(),
                exchange.impersonator().map(User::name).orElse(""));
    }

    private void requireRights(Exchange checked) {
        for (KeyRight right : rights) {
            if (!right.verb().equals(info.verb()) || !right.name().equals(info.name())) {
                require(checked, right.action(namespace()));
            }
        }
    }

    private Action history() {
        return new Action.OnResource("list", "history.leme.io", "changes", "", namespace(), "");
    }

    private static void require(Exchange checked, Action action) {
        if (!isAllowed(checked, action)) {
            throw AuthorizationFilter.forbidden(checked.user().name(), action, "");
        }
    }

    private static boolean isAllowed(Exchange checked, Action action) {
        return checked.decide(action) instanceof Decision.Allowed
                && checked.isImpersonationAllowed(action);
    }
}
