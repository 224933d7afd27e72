package io.leme.gateway.http.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authz.Action;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.request.RequestInfoParser;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthorizationFilterTest {
    @ParameterizedTest
    @CsvSource({
        "pods?fieldSelector=spec.nodeName=a, spec.nodeName=a",
        "pods?watch=1&fieldSelector=spec.nodeName==a, spec.nodeName=a",
        "pods?fieldSelector=spec.nodeName=a&fieldSelector=spec.nodeName=b, spec.nodeName=a",
        "'pods?fieldSelector=spec.nodeName=a,unreadable', ''",
        "pods?fieldSelector=spec.nodeName=a;b, ''",
        "watch/pods?fieldSelector=spec.nodeName=a, ''",
        "watch/nodes/b?fieldSelector=metadata.name=a, ''",
        "nodes/b?fieldSelector=metadata.name=a, ''"
    })
    void authorizersSeeOnlyTheSelectorsThatKubeApiserverShowsThem(String target, String seen) {
        var action = (Action.OnResource) action("/api/v1/" + target);

        assertThat(action.selectors().fields()).hasToString(seen);
    }

    @Test
    void aRefusalEscapesWhatTheCallerHasChosen() {
        assertThat(AuthorizationFilter.forbidden("a&b", action("/<b>\""), ""))
                .hasMessage("forbidden: User \"a&amp;b\" cannot get path \"/&lt;b&gt;\\\"\"");
    }

    @Test
    void aResourceWithoutANameIsRefusedLikeAnyOther() {
        assertThat(AuthorizationFilter.forbidden("a", action("/api/v1//pods"), ""))
                .hasMessageStartingWith("forbidden: User \"a\" cannot get resource \"\" in API");
    }

    private static Action action(String target) {
        Exchange exchange = HeaderRequests.get(target, List.of());
        var request = exchange.request();
        exchange.setInfo(RequestInfoParser.parse("GET", request.path(), request.query()));
        return AuthorizationFilter.action(exchange);
    }
}
