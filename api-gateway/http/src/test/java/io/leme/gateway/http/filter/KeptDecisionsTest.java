package io.leme.gateway.http.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.audit.AuditTrail;
import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.RevocationCheck;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.config.RequestLimits;
import io.leme.gateway.flow.InFlightLimits;
import io.leme.gateway.http.TestRequest;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.http.request.RequestInfoParser;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.release.Features;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class KeptDecisionsTest {
    private static final Duration MAX_RULE_AGE = Duration.ofSeconds(10);
    private static final String PATH = "/api/v1/namespaces/n/pods";

    private final AtomicLong nanos = new AtomicLong();
    private final AtomicLong changes = new AtomicLong();
    private final RequestMetrics metrics = new RequestMetrics(nanos::get);
    private RevocationCheck.Status status = RevocationCheck.Status.GOOD;
    private Instant expires = Instant.MAX;
    private Runnable whileDeciding = () -> {};

    @AutoClose
    private final RuleFreshness rules = new RuleFreshness(() -> false, MAX_RULE_AGE, nanos::get, 0);

    @AutoClose
    private final RequestDeadlineFilter deadlines =
            new RequestDeadlineFilter(RequestLimits.STANDARD, nanos::get);

    /// Allows all but the deletion of a collection.
    private final Authorizer authorizer =
            new Authorizer() {
                @Override
                public Decision decide(User user, Action action) {
                    whileDeciding.run();
                    return ((Action.OnResource) action).verb().equals("deletecollection")
                            ? new Decision.NoOpinion("")
                            : new Decision.Allowed("");
                }

                @Override
                public List<Rule> rules(User user, String namespace) {
                    return List.of();
                }
            };

    private final KeptDecisions decisions =
            new KeptDecisions(
                    new HandlerChain.Parts(
                            _ ->
                                    new AuthenticationResult.Known(
                                            User.authenticated("jane", "", List.of()),
                                            List.of(),
                                            () -> status,
                                            expires),
                            authorizer,
                            rules,
                            new InFlightLimits(1, 1),
                            AuditTrail.NONE,
                            deadlines,
                            InstantSource.fixed(Instant.EPOCH)),
                    Features.STANDARD,
                    metrics,
                    changes::get,
                    nanos::get);

    @Test
    void whatTheFiltersRefuseOrHaveToSeeGetsNoPermit() {
        assertThat(decide("DELETE", Map.of())).isEmpty();
        assertThat(decide("GET", Map.of("audit-id", "mine"))).isEmpty();
    }

    @Test
    void aPermitEndsWithAChangeOfTheRules() {
        KeptDecisions.Permit permit = permit();

        changes.incrementAndGet();

        assertThat(permit.holds()).isFalse();
    }

    @Test
    void aChangeWhileItIsDecidedEndsItToo() {
        whileDeciding = changes::incrementAndGet;

        assertThat(decide("GET", Map.of()).orElseThrow().holds()).isFalse();
    }

    @Test
    void aPermitNeedsACredentialThatIsKnownNotToBeRevoked() {
        KeptDecisions.Permit permit = permit();

        for (var each : List.of(RevocationCheck.Status.REVOKED, RevocationCheck.Status.UNKNOWN)) {
            status = each;
            assertThat(permit.holds()).isFalse();
        }
    }

    @Test
    void aPermitEndsWithItsLifetime() {
        KeptDecisions.Permit permit = permit();

        nanos.addAndGet(KeptDecisions.LIFETIME.toNanos());

        assertThat(permit.holds()).isFalse();
    }

    @Test
    void aPermitEndsWhenItsCredentialExpires() {
        expires = Instant.EPOCH.plusNanos(100);
        KeptDecisions.Permit permit = permit();

        nanos.addAndGet(99);
        assertThat(permit.holds()).isTrue();
        nanos.incrementAndGet();
        assertThat(permit.holds()).isFalse();
    }

    @Test
    void aPermitEndsWhenTheRulesAreNotConfirmed() {
        nanos.set(MAX_RULE_AGE.toNanos() - 1);
        KeptDecisions.Permit permit = permit();

        nanos.incrementAndGet();

        assertThat(permit.holds()).isFalse();
        assertThat(decisions.canDecide()).isFalse();
    }

    @Test
    void aPermitIsForTheImpersonatedUser() {
        KeptDecisions.Permit permit =
                decide("GET", Map.of("impersonate-user", "joe")).orElseThrow();

        assertThat(permit.user().name()).isEqualTo("joe");
        assertThat(permit.impersonator()).map(User::name).hasValue("jane");
    }

    @Test
    void aRequestHoldsASeatAndIsCountedOnceIfItIsAnswered() {
        KeptDecisions.Permit permit = permit();
        KeptDecisions.Admission answered = permit.admit(false).orElseThrow();
        assertThat(permit.admit(false)).isEmpty();

        answered.end(200);
        answered.end(200);
        assertThat(permit.admit(false).orElseThrow().leave()).isTrue();

        assertThat(permit.admit(false)).isPresent();
        assertThat(permit.admit(false)).isEmpty();
        assertThat(metrics.scrape())
                .containsPattern(
                        "apiserver_request_total\\{code=\"200\".*resource=\"pods\".*} 1.0");
    }

    private KeptDecisions.Permit permit() {
        KeptDecisions.Permit permit = decide("GET", Map.of()).orElseThrow();
        assertThat(permit.holds()).isTrue();
        return permit;
    }

    private Optional<KeptDecisions.Permit> decide(String method, Map<String, String> headers) {
        return decisions.decide(
                new TestRequest(method, PATH).token("t").headers(headers).build(),
                (RequestInfo.OfResource) RequestInfoParser.parse(method, PATH, Query.EMPTY));
    }
}
