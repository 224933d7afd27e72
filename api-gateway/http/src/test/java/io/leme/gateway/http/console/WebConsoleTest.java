package io.leme.gateway.http.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.http.Handler;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.TestRequest;
import io.leme.gateway.http.request.RequestInfo;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WebConsoleTest {
    @Test
    void aRelayedPageThatABrowserCanOpenDoesNotGetTheOriginOfTheConsole() {
        assertThat(policies(true, "")).containsExactly("sandbox allow-scripts allow-forms");
        assertThat(policies(true, "token")).isEmpty();
        assertThat(policies(false, "")).isEmpty();
        assertThat(policies(true, "", "127.0.0.1")).isEmpty();
        assertThat(policies(true, "", "192.0.2.1")).hasSize(1);
    }

    private static List<String> policies(boolean relayed, String token, String... forwardedFor) {
        var exchange =
                new TestRequest("GET", "/page")
                        .repeatedHeaders(Map.of("x-forwarded-for", List.of(forwardedFor)))
                        .token(token)
                        .exchange();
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
