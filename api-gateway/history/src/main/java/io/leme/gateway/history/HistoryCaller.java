package io.leme.gateway.history;

import io.leme.gateway.audit.AuditedObject;
import io.leme.gateway.audit.RequestAudit;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.history.RegistryKeys.ObjectKey;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.filter.AuthorizationFilter;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionKind;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// The sender of a request to the history API. Caches authorization decisions for that request.
///
/// Threads: that of the request.
public final class HistoryCaller {
    private static final ScopedValue<HistoryCaller> CURRENT = ScopedValue.newInstance();

    private final Exchange exchange;
    private final Map<Action, Boolean> decisions = new HashMap<>();
    private final Set<Action> revealed = new HashSet<>();

    public HistoryCaller(Exchange exchange) {
        this.exchange = exchange;
    }

    /// @throws ApiException Forbidden unless this thread handles a request of the port
    public static HistoryCaller current() {
        return CURRENT.orElseThrow(() ->
                ApiErrors.of(StatusReason.FORBIDDEN, "the history is served only over HTTPS"));
    }

    <T> T around(Supplier<T> work) {
        return ScopedValue.where(CURRENT, this).call(work::get);
    }

    public User user() {
        return exchange.user();
    }

    /// @param namespace empty for all
    public boolean mayList(GroupResource resource, String namespace) {
        return may(ReadRights.list(resource, namespace));
    }

    /// Whether the user may do an action, and so may whoever impersonates the user.
    ///
    /// @throws ApiException InternalError if an authorizer fails. It names no object, because the
    ///   caller may have no right to know of it.
    public boolean may(Action action) {
        return decisions.computeIfAbsent(action, this::decide);
    }

    private boolean decide(Action action) {
        return switch (exchange.decide(action)) {
            case Decision.Allowed _ -> exchange.isImpersonationAllowed(action);
            case Decision.NoOpinion _, Decision.Denied _ -> false;
            case Decision.Failed _ ->
                    throw ApiErrors.internal("an authorizer failed while checking read access");
        };
    }

    /// Makes a read, and has it audited as one of the ordinary API.
    <T> T audited(Action.OnResource read, String version, Supplier<T> work) {
        var target =
                new AuditedObject(
                        new GroupVersionResource(read.group(), version, read.resource()),
                        "",
                        read.namespace(),
                        read.name());
        RequestAudit audit = exchange.audit().orElse(null);
        return audit == null ? work.get() : audit.auditRead(read.verb(), target, work);
    }

    /// Audits that the response shows an object. Those of one resource and namespace are one list.
    ///
    /// @param named whether the request has asked for this one object
    void reveals(ObjectVersions object, boolean named) {
        ObjectKey key = object.key();
        Action.OnResource read =
                named
                        ? ReadRights.get(key.resource(), key.name())
                        : ReadRights.list(key.resource(), key.name().namespace());
        if (revealed.add(read)) {
            String version =
                    object.latest().map(each -> GroupVersionKind.of(each).version()).orElse("");
            var _ = audited(read, version, () -> object);
        }
    }

    /// How many actions the authorizer has been asked about.
    int questions() {
        return decisions.size();
    }

    ApiException refusal(Action action) {
        return AuthorizationFilter.forbidden(user().name(), action, "");
    }

    /// Adds a warning to the response.
    public void warn(String text) {
        exchange.warn(text);
    }
}
