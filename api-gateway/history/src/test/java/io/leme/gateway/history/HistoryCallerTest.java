package io.leme.gateway.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.authz.Action;
import io.leme.gateway.authz.Authorizer;
import io.leme.gateway.authz.Decision;
import io.leme.gateway.authz.Rule;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HistoryCallerTest {
    private static final GroupResource SECRETS = new GroupResource("", "secrets");

    private final Exchange exchange =
            new Exchange(
                    new Request(
                            "GET",
                            "/",
                            "/",
                            Query.EMPTY,
                            _ -> List.of(),
                            Set::of,
                            new Credentials(List.of(), Optional.empty()),
                            "",
                            () -> new byte[0],
                            _ -> {},
                            _ -> {}));
    private Decision decision = new Decision.Allowed("");

    @Test
    void aDecisionLastsForOneRequest() {
        HistoryCaller first = caller();
        assertThat(first.mayList(SECRETS, "a")).isTrue();

        decision = new Decision.Denied("");

        assertThat(first.mayList(SECRETS, "a")).isTrue();
        assertThat(first.mayList(SECRETS, "b")).isFalse();
        assertThat(caller().mayList(SECRETS, "a")).isFalse();
    }

    @Test
    void aFailureOfTheAuthorizerFailsTheRequestAndNamesNoObject() {
        decision = new Decision.Failed("no answer about the namespace hidden", false);

        assertThatThrownBy(() -> caller().mayList(SECRETS, "hidden"))
                .isInstanceOf(ApiException.class)
                .hasMessageNotContaining("hidden");
    }

    @Test
    void aCallFromWithinTheProcessHasNoCaller() {
        assertThatThrownBy(HistoryCaller::current).hasMessageContaining("only over HTTPS");
    }

    private HistoryCaller caller() {
        exchange.setAuthorizer(
                new Authorizer() {
                    @Override
                    public Decision decide(User user, Action action) {
                        return decision;
                    }

                    @Override
                    public List<Rule> rules(User user, String namespace) {
                        return List.of();
                    }
                });
        return new HistoryCaller(exchange);
    }
}
