package io.leme.gateway.http.filter;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.authz.Undecided;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.TestRequest;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecheckFilterTest {
    private static final String WATCH = "/api/v1/secrets?watch=1";
    private static final String POD = "/api/v1/namespaces/n/pods/p/";
    private static final Map<String, String> AS_JOE = Map.of("impersonate-user", "joe");
    private static final Decision ALLOWED = new Decision.Allowed("");
    private static final Decision REFUSED = new Decision.NoOpinion("");

    private final AtomicInteger authentications = new AtomicInteger();
    private volatile AuthenticationResult caller = known("jane", "users");
    private volatile Function<String, Decision> decisions = _ -> ALLOWED;

    private final Authenticator authenticator =
            _ -> {
                authentications.incrementAndGet();
                return caller;
            };
    private final Authorizer authorizer =
            new Authorizer() {
                @Override
                public Decision decide(User user, Action action) {
                    return decisions.apply(user.name());
                }

                @Override
                public List<Rule> rules(User user, String namespace) {
                    return List.of();
                }
            };
    private RecheckFilter filter = filter(Duration.ofDays(1));

    @ParameterizedTest
    @ValueSource(strings = {WATCH, POD + "log?follow=true", POD + "proxy"})
    void aStreamEndsWithItsPermission(String target) {
        AtomicBoolean ended = open(target, Map.of());
        filter.sweep();
        assertThat(ended).isFalse();

        decisions = _ -> REFUSED;
        filter.sweep();

        assertThat(ended).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {WATCH, POD + "log?follow=true"})
    void aStreamEndsWithItsCredentials(String target) {
        AtomicBoolean ended = open(target, Map.of());

        caller = AuthenticationResult.INVALID_TOKEN;
        filter.sweep();

        assertThat(ended).isTrue();
    }

    @Test
    void aShellOutlastsItsTokenButNotItsPermission() {
        var closed = new AtomicBoolean();
        Request sent = new TestRequest("POST", POD + "exec").token("t").build();
        var request =
                new Request(
                        sent.method(),
                        sent.target(),
                        sent.path(),
                        sent.query(),
                        sent.header(),
                        sent.headerNames(),
                        sent.credentials(),
                        sent.remote(),
                        sent.body(),
                        check -> closed.set(check.status() == RevocationCheck.Status.REVOKED),
                        sent.abandoned());
        var _ = handle(new Exchange(request), new Reply.Upgrade(List.of(), _ -> {}));
        decisions = user -> user.equals("jane") ? ALLOWED : REFUSED;

        caller = AuthenticationResult.INVALID_TOKEN;
        filter.sweep();
        assertThat(closed).isFalse();

        decisions = _ -> REFUSED;
        filter.sweep();
        assertThat(closed).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jane", "joe"})
    void anImpersonatedWatchNeedsTheRightsOfBothUsers(String refused) {
        AtomicBoolean ended = open(WATCH, AS_JOE);

        decisions = user -> user.equals(refused) ? REFUSED : ALLOWED;
        filter.sweep();

        assertThat(ended).isTrue();
    }

    @Test
    void onlyADefiniteRefusalEndsAWatch() {
        AtomicBoolean own = open(WATCH, Map.of());
        AtomicBoolean impersonated = open(WATCH, AS_JOE);

        decisions = _ -> new Decision.Failed("the webhook is down", true);
        filter.sweep();
        decisions =
                _ -> {
                    throw Undecided.because("the store is away");
                };
        filter.sweep();
        caller = new AuthenticationResult.Refused("the webhook is down", true);
        filter.sweep();

        assertThat(own).isFalse();
        assertThat(impersonated).isFalse();
    }

    @Test
    void whatASweepLeavesUndecidedIsAskedAgain() {
        AtomicBoolean ended = open(WATCH, Map.of());
        var asked = new AtomicBoolean();
        decisions = _ -> asked.getAndSet(true) ? REFUSED : new Decision.Failed("not now", false);

        filter.sweep();

        eventually(ended::get);
    }

    @Test
    void aSweepAsksEachQuestionOnce() {
        for (int i = 0; i < 100; i++) {
            open(WATCH, Map.of());
        }
        authentications.set(0);
        var questions = new AtomicInteger();
        decisions = _ -> new Decision.Allowed("question " + questions.incrementAndGet());

        filter.sweep();

        assertThat(authentications).hasValue(1);
        assertThat(questions).hasValue(1);
    }

    @Test
    void administratorsAndEndedWatchesAreNotChecked() {
        ((Reply.Stream) handle(watch(WATCH, Map.of()), stream(new AtomicBoolean())))
                .source()
                .stop();
        caller = known("admin", User.MASTERS);
        open(WATCH, Map.of());
        authentications.set(0);

        filter.sweep();

        assertThat(authentications).hasValue(0);
    }

    @Test
    void sweepsRepeatWhileAWatchIsOpen() {
        filter = filter(Duration.ofMillis(1));
        AtomicBoolean ended = open(WATCH, Map.of());
        eventually(() -> authentications.get() > 3);

        decisions = _ -> REFUSED;

        eventually(ended::get);
    }

    private RecheckFilter filter(Duration pause) {
        return new RecheckFilter(authenticator, authorizer, Features.STANDARD, pause);
    }

    /// @return whether the stream has been stopped
    private AtomicBoolean open(String target, Map<String, String> headers) {
        var stopped = new AtomicBoolean();
        var _ = handle(watch(target, headers), stream(stopped));
        return stopped;
    }

    private Reply handle(Exchange exchange, Reply reply) {
        List<Filter> filters =
                List.of(
                        HandlerChain::parse,
                        new AuthenticationFilter(authenticator),
                        new ImpersonationFilter(authorizer, Features.STANDARD),
                        filter);
        return Filter.chain(filters, _ -> reply).handle(exchange);
    }

    private static Exchange watch(String target, Map<String, String> headers) {
        return new TestRequest("GET", target).token("t").headers(headers).exchange();
    }

    private static Reply stream(AtomicBoolean stopped) {
        return new Reply.Stream(
                Reply.OK,
                List.of(),
                new Reply.Source() {
                    @Override
                    public void writeTo(Reply.Sink sink) {}

                    @Override
                    public void stop() {
                        stopped.set(true);
                    }
                });
    }

    private static AuthenticationResult known(String name, String group) {
        return new AuthenticationResult.Known(User.authenticated(name, "", List.of(group)));
    }
}
