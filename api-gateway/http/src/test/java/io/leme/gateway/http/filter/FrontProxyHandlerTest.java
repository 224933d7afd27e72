package io.leme.gateway.http.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.config.ProxyHeaders;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.TestRequest;
import io.leme.machinery.meta.User;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FrontProxyHandlerTest {
    private static final ProxyHeaders HEADERS =
            new ProxyHeaders(
                    List.of("X-User", "X-Name"),
                    List.of("X-Uid"),
                    List.of("X-Team", "X-Role"),
                    List.of("X-More-"));

    @Test
    void theFieldsBecomeAClaimAndNoLaterHandlerSeesThem() {
        Request seen =
                seen(
                        HEADERS,
                        Map.of(
                                "x-user",
                                List.of(""),
                                "x-name",
                                List.of("bob", "eve"),
                                "x-uid",
                                List.of("7"),
                                "x-team",
                                List.of("a,b", ""),
                                "x-role",
                                List.of("c"),
                                "x-more-acme.com%2fa+b",
                                List.of("1", "2"),
                                "x-more-100%",
                                List.of("3"),
                                "accept",
                                List.of("*/*")));

        assertThat(seen.credentials().proxiedUser())
                .contains(
                        User.authenticated("bob", "7", List.of("a,b", "c"))
                                .with(
                                        Map.of(
                                                "acme.com/a+b",
                                                List.of("1", "2"),
                                                "100%",
                                                List.of("3"))));
        assertThat(seen.headerNames().get()).containsExactly("accept");
        assertThat(seen.headers("x-name")).isEmpty();
    }

    @Test
    void groupsWithoutAUserClaimNothing() {
        Request seen = seen(HEADERS, Map.of("x-team", List.of("system:masters")));
        assertThat(seen.credentials().proxiedUser()).isEmpty();
        assertThat(seen.headerNames().get()).isEmpty();
    }

    @Test
    void noFieldCountsUnlessItIsConfigured() {
        Map<String, List<String>> fields = Map.of("x-remote-user", List.of("bob"));
        assertThat(seen(ProxyHeaders.NONE, fields).credentials().proxiedUser()).isEmpty();
        assertThat(seen(HEADERS, fields).credentials().proxiedUser()).isEmpty();
    }

    private static Request seen(ProxyHeaders headers, Map<String, List<String>> fields) {
        List<Request> seen = new ArrayList<>();
        Handler last =
                exchange -> {
                    seen.add(exchange.request());
                    return Reply.text(200, "");
                };
        var request = new TestRequest("GET", "/").repeatedHeaders(fields);
        var _ = FrontProxyHandler.around(last, headers).handle(request.exchange());
        return seen.getFirst();
    }
}
