package io.leme.gateway.http.filter;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import java.time.Duration;

/// Prevents stale rules from deciding a request for a resource. The request waits until they are
/// confirmed, or is refused with 503. kube-apiserver has no such bound; cut off from etcd, it
/// serves its caches to callers whose rights were revoked long ago.
///
/// @param authentication runs again after a wait, because a service account may be gone by then
/// @param maxWait of a request
record RuleFreshnessFilter(RuleFreshness rules, Filter authentication, Duration maxWait)
        implements Filter {
    /// As long as a request waits for the store.
    static final Duration STANDARD_WAIT = Duration.ofSeconds(10);

    private static final String RULES_GROUP = "admissionregistration.k8s.io";

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        if (!(exchange.info() instanceof RequestInfo.OfResource info) || rules.isFresh()) {
            return authentication.handle(exchange, next);
        }
        return authentication.handle(
                exchange,
                known -> {
                    if (needsNoRules(known, info)) {
                        return next.handle(known);
                    }
                    requireFresh();
                    return authentication.handle(known, next);
                });
    }

    /// No stored rule limits what administrators read, or their changes of policies and webhooks.
    private static boolean needsNoRules(Exchange exchange, RequestInfo.OfResource info) {
        return exchange.user().groups().contains(User.MASTERS)
                && ImpersonationHeaders.of(exchange.request()).isEmpty()
                && ((info.isReading() && !info.isConnect()) || info.group().equals(RULES_GROUP));
    }

    private void requireFresh() {
        try {
            if (rules.awaitFresh(maxWait)) {
                return;
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        throw ApiErrors.retryLater(
                "the store has not confirmed that roles and policies are current");
    }
}
