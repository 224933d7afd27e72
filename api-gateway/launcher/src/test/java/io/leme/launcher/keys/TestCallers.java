package io.leme.launcher.keys;

import io.leme.gateway.authn.Credentials;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.keys.space.KeyCaller;
import io.leme.gateway.keys.space.KeyRight;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Callers of key spaces, for tests that have no gateway around them.
final class TestCallers {
    private TestCallers() {}

    /// Has no right to the history.
    static KeyCaller caller() {
        var exchange =
                new Exchange(
                        new Request(
                                "GET",
                                "",
                                "",
                                Query.EMPTY,
                                _ -> List.of(),
                                Set::of,
                                new Credentials(List.of(), Optional.empty()),
                                "",
                                () -> new byte[0],
                                _ -> {},
                                _ -> {}));
        exchange.setInfo(KeyRight.GET.info("", "team", false));
        return new KeyCaller(exchange, _ -> Reply.text(200, ""));
    }
}
