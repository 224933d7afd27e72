package io.leme.gateway.http.filter;

import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.filter.ImpersonationCheck.Refusal;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.FeatureGate;
import io.leme.machinery.meta.release.Features;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Lets authorized users impersonate others (`kubectl --as`). The headers are never ignored: a
/// request that names another user runs as that user, or is refused.
///
/// Decisions are not cached, so a permission ends with its role.
final class ImpersonationFilter implements Filter {
    private static final int MAX_CALLERS = 10_000;

    private final Authorizer authorizer;
    private final boolean constrainedModes;

    /// The mode that last succeeded, by the hash of the caller's name. As in kube-apiserver it is
    /// tried first, which saves questions to the authorizer. A collision changes only that order.
    private final Map<Integer, ImpersonationMode> lastModes = new ConcurrentHashMap<>();

    ImpersonationFilter(Authorizer authorizer, Features features) {
        this.authorizer = authorizer;
        this.constrainedModes = features.enabled(FeatureGate.CONSTRAINED_IMPERSONATION);
    }

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        Optional<ImpersonationHeaders> wanted = ImpersonationHeaders.of(exchange.request());
        if (wanted.isPresent()) {
            Action request = AuthorizationFilter.action(exchange);
            ImpersonationMode mode = grantingMode(exchange.user(), wanted.get(), request);
            if (mode.isConstrained()) {
                var check = new ImpersonationCheck(authorizer, mode, exchange.user(), wanted.get());
                exchange.setImpersonatorCheck(check::covers);
            }
            exchange.impersonate(wanted.get().user(mode));
            String constraint = mode.isConstrained() ? mode.verb() : "";
            exchange.audit()
                    .ifPresent(audit -> audit.setImpersonatedUser(exchange.user(), constraint));
        }
        return next.handle(exchange);
    }

    /// @throws io.leme.machinery.meta.status.ApiException Forbidden, by the first mode that was
    ///   tried
    private ImpersonationMode grantingMode(
            User caller, ImpersonationHeaders wanted, Action request) {
        List<Refusal> refusals = new ArrayList<>();
        for (ImpersonationMode mode : modes(caller, wanted)) {
            Optional<Refusal> refusal =
                    new ImpersonationCheck(authorizer, mode, caller, wanted).refusal(request);
            if (refusal.isEmpty()) {
                remember(caller, mode);
                return mode;
            }
            refusals.add(refusal.get());
        }
        Refusal first = refusals.getFirst();
        throw AuthorizationFilter.forbidden(caller.name(), first.action(), first.reason());
    }

    /// The modes to try; at least one.
    private List<ImpersonationMode> modes(User caller, ImpersonationHeaders wanted) {
        if (!constrainedModes) {
            return List.of(ImpersonationMode.LEGACY);
        }
        List<ImpersonationMode> modes = new ArrayList<>(List.of(ImpersonationMode.values()));
        ImpersonationMode last = lastModes.get(caller.name().hashCode());
        if (last != null) {
            modes.remove(last);
            modes.addFirst(last);
        }
        modes.removeIf(mode -> !mode.covers(caller, wanted));
        return modes;
    }

    private void remember(User caller, ImpersonationMode mode) {
        if (lastModes.size() >= MAX_CALLERS) {
            lastModes.clear();
        }
        lastModes.put(caller.name().hashCode(), mode);
    }
}
