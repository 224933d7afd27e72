package io.leme.gateway.http.filter;

import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.ReplyEnd;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.webhook.ReviewWebhook;
import io.leme.machinery.memory.TimeSlice;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import io.leme.machinery.meta.status.StatusReason;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Ends a watch or another open request when the filters would now refuse it with 401 or 403, which
/// its client gets when it comes back. kube-apiserver decides only at the start. Calls for keys
/// check themselves, because they need further rights.
///
/// A sweep decides about all requests without calling a webhook. Those that it leaves undecided are
/// checked one at a time, so a webhook neither gets a burst nor delays the others. No check waits
/// for fresh rules, and nothing runs while no request is open.
///
/// Threads: any.
final class RecheckFilter implements Filter {
    /// Half of the time within which a revocation takes effect.
    static final Duration SWEEP_PAUSE = Duration.ofSeconds(5);

    private static final Duration REVIEW_PAUSE = Duration.ofMillis(100);
    private static final ExponentialBackoff BACKOFF = ExponentialBackoff.upTo(SWEEP_PAUSE);
    private static final String ALL = "open requests";

    private final Authenticator authenticator;
    private final Authorizer authorizer;
    private final Features features;
    private final Duration sweepPause;
    private final Map<Exchange, Reply> open = new ConcurrentHashMap<>();
    private final WorkQueue<String> sweeps =
            new WorkQueue<>(QueueThreads.virtual("access-sweep"), 1, BACKOFF, _ -> sweep());
    private final WorkQueue<Exchange> undecided =
            new WorkQueue<>(QueueThreads.virtual("access-review"), 1, BACKOFF, this::review);

    RecheckFilter(
            Authenticator authenticator,
            Authorizer authorizer,
            Features features,
            Duration sweepPause) {
        this.authenticator = authenticator;
        this.authorizer = authorizer;
        this.features = features;
        this.sweepPause = sweepPause;
    }

    @Override
    public Reply handle(Exchange exchange, Handler next) {
        Reply reply = next.handle(exchange);
        if (!ReplyEnd.isPending(reply)
                || exchange.info().payload() != RequestInfo.Payload.OBJECTS
                || (exchange.impersonator().isEmpty()
                        && exchange.user().groups().contains(User.MASTERS))) {
            return reply;
        }
        open.put(exchange, reply);
        sweeps.addAfter(ALL, sweepPause);
        return ReplyEnd.before(reply, () -> open.remove(exchange));
    }

    boolean sweep() {
        Handler filters = filters();
        var slice = new TimeSlice();
        for (Exchange exchange : List.copyOf(open.keySet())) {
            slice.check();
            try {
                ReviewWebhook.withoutCalls(() -> check(exchange, filters));
                undecided.remove(exchange);
            } catch (RuntimeException _) {
                undecided.add(exchange);
            }
        }
        if (!open.isEmpty()) {
            sweeps.addAfter(ALL, sweepPause);
        }
        return true;
    }

    private boolean review(Exchange exchange) throws InterruptedException {
        if (open.containsKey(exchange)) {
            try {
                check(exchange, filters());
            } catch (ApiException _) {
                // The request goes on, and the next sweep brings it back.
            }
            Thread.sleep(REVIEW_PAUSE);
        }
        return true;
    }

    /// @throws ApiException if access can't be decided now
    private void check(Exchange exchange, Handler filters) {
        var again = new Exchange(exchange.request());
        again.setInfo(exchange.info());
        again.setUser(exchange.impersonator().orElse(exchange.user()));
        try {
            var _ = filters.handle(again);
        } catch (ApiException refusal) {
            refusal.throwUnless(StatusReason.UNAUTHORIZED, StatusReason.FORBIDDEN);
            Reply reply = open.remove(exchange);
            if (reply instanceof Reply.Stream stream) {
                stream.source().stop();
            } else if (reply instanceof Reply.Upgrade) {
                exchange.request().connection().accept(() -> RevocationCheck.Status.REVOKED);
            }
        }
    }

    /// Filters for one thread, which ask each question once. A shell or a tunnel keeps its caller,
    /// because it can't be resumed with the next token.
    private Handler filters() {
        Map<Credentials, AuthenticationResult> callers = new HashMap<>();
        var authentication =
                new AuthenticationFilter(each -> callers.computeIfAbsent(each, this::authenticate));
        return HandlerChain.deciding(
                _ -> Reply.text(Reply.OK, ""),
                (again, next) ->
                        again.info() instanceof RequestInfo.OfResource info
                                        && info.isConnect()
                                        && !info.subresource().equals("log")
                                ? next.handle(again)
                                : authentication.handle(again, next),
                new SweepDecisions(authorizer, new HashMap<>()),
                features);
    }

    /// Throws if a webhook fails, which would otherwise be a 401.
    private AuthenticationResult authenticate(Credentials credentials) {
        AuthenticationResult result = authenticator.authenticate(credentials);
        if (result instanceof AuthenticationResult.Refused refused && refused.undecided()) {
            throw ApiErrors.retryLater(refused.reason());
        }
        return result;
    }

    /// Throws if a webhook fails, which would otherwise be a 403 for an impersonation.
    private record SweepDecisions(Authorizer others, Map<List<?>, Decision> known)
            implements Authorizer {
        @Override
        public Decision decide(User user, Action action) {
            Decision decision =
                    known.computeIfAbsent(List.of(user, action), _ -> others.decide(user, action));
            if (decision instanceof Decision.Failed) {
                throw ApiErrors.retryLater(decision.reason());
            }
            return decision;
        }

        @Override
        public List<Rule> rules(User user, String namespace) {
            return others.rules(user, namespace);
        }
    }
}
