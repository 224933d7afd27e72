package io.leme.gateway.http.filter;

import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Selectors;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.machinery.audit.AuditAnnotations;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.GoText;
import io.leme.machinery.meta.status.StatusReason;
import java.util.Set;

/// Authorizes requests; refuses with 403 and the message of Kubernetes.
public record AuthorizationFilter(Authorizer authorizer) implements Filter {
    private static final Set<String> SELECTING_VERBS = Set.of("list", "watch", "deletecollection");
    private static final String DECISION = "authorization.k8s.io/decision";
    private static final String REASON = "authorization.k8s.io/reason";

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        Action action = action(exchange);
        authorize(authorizer, exchange.user(), action);
        exchange.setAuthorizer(authorizer);
        if (action instanceof Action.OnResource resource) {
            exchange.setCreateCheck(
                    () -> require(authorizer, exchange.user(), resource.as("create")));
        }
        return next.handle(exchange);
    }

    /// Like [#require], for the action of the request itself, whose audit events show the decision.
    public static void authorize(Authorizer authorizer, User user, Action action) {
        Decision decision = authorizer.decide(user, action);
        AuditAnnotations annotations = AuditAnnotations.current();
        if (decision instanceof Decision.Failed) {
            annotations.add(REASON, "internal error");
        } else {
            annotations.add(DECISION, decision instanceof Decision.Allowed ? "allow" : "forbid");
            annotations.add(REASON, decision.reason());
        }
        enforce(decision, user, action);
    }

    /// @throws ApiException Forbidden if the user may not do the action
    public static void require(Authorizer authorizer, User user, Action action) {
        enforce(authorizer.decide(user, action), user, action);
    }

    private static void enforce(Decision decision, User user, Action action) {
        switch (decision) {
            case Decision.Allowed _ -> {}
            case Decision.NoOpinion _, Decision.Denied _ ->
                    throw forbidden(user.name(), action, decision.reason());
            case Decision.Failed _ -> throw ApiErrors.internal(decision.reason());
        }
    }

    /// The action of a request, with its selectors.
    static Action action(Exchange exchange) {
        return action(exchange.info(), exchange.request().query());
    }

    /// The action of a request, without its selectors.
    static Action action(RequestInfo info) {
        return action(info, Query.EMPTY);
    }

    private static Action action(RequestInfo info, Query query) {
        return switch (info) {
            case RequestInfo.OfPath path -> new Action.OnPath(path.verb(), path.path());
            case RequestInfo.OfResource resource ->
                    new Action.OnResource(
                            resource.verb(),
                            resource.group(),
                            resource.resource(),
                            resource.subresource(),
                            resource.namespace(),
                            resource.name(),
                            resource.version(),
                            selectors(resource, query));
        };
    }

    /// Selectors count only where they limit the objects that the request reaches. As in
    /// kube-apiserver, they never do after the prefix `watch/`.
    private static Selectors selectors(RequestInfo.OfResource resource, Query query) {
        return !resource.shape().verbInPath() && SELECTING_VERBS.contains(resource.verb())
                ? new Selectors.OfText(query.text("fieldSelector"), query.text("labelSelector"))
                : Selectors.NONE;
    }

    /// The refusal of an action, in the words of Kubernetes.
    public static ApiException forbidden(String user, Action action, String reason) {
        String because = reason.isEmpty() ? "" : ": " + reason;
        String message = "User " + quoted(user) + " cannot " + describe(action) + because;
        // A doubled slash leaves the name of the resource empty.
        return action instanceof Action.OnResource resource && !resource.resource().isEmpty()
                ? ApiErrors.forbidden(
                        new GroupResource(resource.group(), resource.resource()),
                        resource.name(),
                        message)
                : ApiErrors.of(StatusReason.FORBIDDEN, "forbidden: " + message);
    }

    private static String describe(Action action) {
        return switch (action) {
            case Action.OnPath(String verb, String path) -> verb + " path " + quoted(path);
            case Action.OnResource resource ->
                    "%s resource %s in API group %s %s"
                            .formatted(
                                    resource.verb(),
                                    quoted(withSubresource(resource)),
                                    quoted(resource.group()),
                                    scope(resource.namespace()));
        };
    }

    /// Escapes what the caller has chosen, so that a browser does not take it for HTML.
    private static String quoted(String text) {
        return GoText.quoted(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private static String withSubresource(Action.OnResource action) {
        return action.subresource().isEmpty()
                ? action.resource()
                : action.resource() + "/" + action.subresource();
    }

    private static String scope(String namespace) {
        return namespace.isEmpty()
                ? "at the cluster scope"
                : "in the namespace " + quoted(namespace);
    }
}
