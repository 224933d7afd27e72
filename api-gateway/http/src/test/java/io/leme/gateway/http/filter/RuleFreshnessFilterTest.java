package io.leme.gateway.http.filter;

import static io.leme.fixtures.Eventually.assertEventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Reply;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiErrors;
import io.leme.machinery.meta.status.ApiException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RuleFreshnessFilterTest {
    private static final String SECRETS = "/api/v1/secrets?resourceVersion=0";
    private static final long BOUND = Duration.ofSeconds(10).toNanos();
    private static final Duration PATIENT = Duration.ofMinutes(4);

    private final AtomicLong now = new AtomicLong();
    private final AtomicInteger confirmations = new AtomicInteger();
    private final AtomicInteger authentications = new AtomicInteger();

    @AutoClose
    private RuleFreshness rules =
            new RuleFreshness(this::confirm, Duration.ofNanos(BOUND), now::get, 0);

    private volatile Runnable store = () -> {};
    private volatile boolean accountExists = true;

    @Test
    void aGatewayThatIsCutOffServesItsCachesUpToTheBound() {
        cut();

        now.set(BOUND - 1);
        assertThat(get(SECRETS, "kim", Duration.ZERO)).isEqualTo(200);
        now.set(BOUND);
        assertThat(get(SECRETS, "kim", Duration.ZERO)).isEqualTo(503);

        store = () -> {};
        assertThat(get(SECRETS, "kim", PATIENT)).isEqualTo(200);
    }

    @Test
    void withoutALimitNothingIsConfirmedOrRefused() {
        rules = new RuleFreshness(this::confirm, Duration.ZERO, now::get, 0);
        now.set(Duration.ofDays(1000).toNanos());

        assertThat(get(SECRETS, "kim", Duration.ZERO)).isEqualTo(200);
        assertThat(confirmations).hasValue(0);
    }

    @Test
    void probesAndTheReadsOfAdministratorsNeedNoRules() {
        cut();
        now.set(BOUND);

        for (String path : List.of("/livez", "/readyz", "/metrics")) {
            assertThat(get(path, "kim", Duration.ZERO)).isEqualTo(200);
        }
        assertThat(get(SECRETS, User.MASTERS, Duration.ZERO)).isEqualTo(200);
        assertThat(get("/api/v1/namespaces/a/pods/b/exec", User.MASTERS, Duration.ZERO))
                .isEqualTo(503);
    }

    @Test
    void anAdministratorWhoActsAsAnotherUserNeedsThem() {
        cut();
        now.set(BOUND);
        List<String> headers =
                List.of("authorization=Bearer " + User.MASTERS, "impersonate-user=kim");

        assertThat(get(SECRETS, headers, Duration.ZERO)).isEqualTo(503);
    }

    @Test
    void rulesAreConfirmedBeforeRequestsHaveToWait() {
        get(SECRETS, "kim", Duration.ZERO);
        assertThat(confirmations).hasValue(0);

        now.set(BOUND / 2);
        get(SECRETS, "kim", Duration.ZERO);

        assertEventually(() -> assertThat(confirmations).hasValue(1));
    }

    @Test
    void aConfirmationIsAsOldAsItsBeginning() {
        now.set(BOUND);
        store =
                () -> {
                    now.addAndGet(BOUND);
                    store = () -> {};
                };

        assertThat(get(SECRETS, "kim", PATIENT)).isEqualTo(200);

        assertThat(confirmations).hasValue(2);
    }

    @Test
    void aCallerIsAuthenticatedAgainAfterAWait() {
        now.set(BOUND);
        store =
                () -> {
                    assertEventually(() -> assertThat(authentications).hasValue(1));
                    accountExists = false;
                };

        assertThat(get(SECRETS, "kim", PATIENT)).isEqualTo(401);
    }

    private void cut() {
        store =
                () -> {
                    throw ApiErrors.timeout("the store does not answer");
                };
    }

    private boolean confirm() {
        confirmations.incrementAndGet();
        store.run();
        return true;
    }

    /// The token is the name of the user and of its group.
    private AuthenticationResult authenticate(Credentials credentials) {
        String name = credentials.bearerToken().orElseThrow();
        AuthenticationResult result =
                accountExists
                        ? new AuthenticationResult.Known(new User(name, "", List.of(name)))
                        : AuthenticationResult.INVALID_TOKEN;
        authentications.incrementAndGet();
        return result;
    }

    private int get(String target, String token, Duration maxWait) {
        return get(target, List.of("authorization=Bearer " + token), maxWait);
    }

    private int get(String target, List<String> headers, Duration maxWait) {
        var filter =
                new RuleFreshnessFilter(
                        rules, new AuthenticationFilter(this::authenticate), maxWait);
        try {
            return Filter.chain(List.of(HandlerChain::parse, filter), _ -> Reply.text(200, ""))
                    .handle(HeaderRequests.get(target, headers))
                    .code();
        } catch (ApiException refused) {
            return refused.status().code();
        }
    }
}
