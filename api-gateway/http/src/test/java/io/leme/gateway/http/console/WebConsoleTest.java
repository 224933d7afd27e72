package io.leme.gateway.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfo;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WebConsoleTest {
    @Test
    void aRelayedPageThatABrowserCanOpenDoesNotGetTheOriginOfTheConsole() {
        assertThat(policies(true, Optional.empty()))
                .containsExactly("sandbox allow-scripts allow-forms");
        assertThat(policies(true, Optional.of("token"))).isEmpty();
        assertThat(policies(false, Optional.empty())).isEmpty();
        assertThat(policies(true, Optional.empty(), "127.0.0.1")).isEmpty();
        assertThat(policies(true, Optional.empty(), "192.0.2.1")).hasSize(1);
    }

    private static List<String> policies(
            boolean relayed, Optional<String> token, String... forwardedFor) {
        var credentials = new Credentials(List.of(), token);
        var exchange =
                new Exchange(
                        new Request(
                                "GET",
                                "/page",
                                "/page",
                                Query.EMPTY,
                                _ -> List.of(forwardedFor),
                                Set::of,
                                credentials,
                                "",
                                () -> new byte[0]));
        exchange.setInfo(new RequestInfo.OfPath("/page", "get"));
        Handler routes =
                each -> {
                    if (relayed) {
                        each.markRelayed();
                    }
                    return Reply.text(Reply.OK, "");
                };
        return new WebConsole(InstantSource.system(), System::nanoTime)
                .beside(routes).handle(exchange).fields().stream()
                        .filter(field -> field.name().equals("content-security-policy"))
                        .map(HttpField::value)
                        .toList();
    }
}
