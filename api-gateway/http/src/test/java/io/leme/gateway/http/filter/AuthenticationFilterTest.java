package io.leme.gateway.http.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.authn.AuthenticationResult;
import io.leme.gateway.authn.Authenticator;
import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Reply;
import io.leme.machinery.meta.User;
import io.leme.machinery.meta.status.ApiException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Where a request may carry its token.
class AuthenticationFilterTest {
    private static final String PREFIX = "base64url.bearer.authorization.k8s.io.";

    /// Knows the token `good`, which is `Z29vZA` in Base64.
    private static final Authenticator KIM =
            credentials ->
                    credentials.bearerToken().equals(Optional.of("good"))
                            ? new AuthenticationResult.Known(new User("kim", "", List.of()))
                            : new AuthenticationResult.Absent();

    private final AuthenticationFilter filter =
            new AuthenticationFilter(
                    KIM.orWithoutCredentials(new AuthenticationResult.Known(User.ANONYMOUS)));

    @ParameterizedTest
    @CsvSource({
        "Bearer good, kim",
        "' bEARER good ', kim",
        "Bearer good and more, kim",
        "Bearer bad, 401",
        "Bearer  good, system:anonymous",
        "Bearer, system:anonymous",
        "Basic good, system:anonymous"
    })
    void theTokenIsTheWordAfterBearer(String header, String user) {
        assertThat(user(HeaderRequests.get("/version", List.of("authorization=" + header))))
                .isEqualTo(user);
    }

    @Test
    void aSpaceTooManyIsExplained() {
        Exchange exchange = HeaderRequests.get("/api", List.of("authorization=Bearer  good"));

        user(exchange);

        assertThat(exchange.warnings()).singleElement().asString().contains("extra space");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    WebSocket | chat, $Z29vZA | '' | kim
                    websocket | $Z29vZA,chat | Bearer bad | kim
                    websocket | $YmFk,chat | Bearer good | kim
                    websocket | $YmFk,chat | '' | 401
                    websocket | $Z29vZA | '' | 401
                    websocket | $Z29vZA,$Z29vZA,chat | '' | 401
                    websocket | $Z29vZA==,chat | '' | 401
                    websocket | $_w,chat | '' | 401
                    websocket | $*,chat | '' | 401
                    websocket | $,chat | '' | system:anonymous
                    websocket | chat | Bearer bad | 401
                    '' | $Z29vZA,chat | '' | system:anonymous
                    """)
    void aBrowserSendsItsTokenAsASubprotocol(
            String upgrade, String protocols, String header, String user) {
        List<String> lines =
                List.of(
                        "upgrade=" + upgrade,
                        "sec-websocket-protocol=" + protocols.replace("$", PREFIX),
                        "authorization=" + header);

        assertThat(user(HeaderRequests.get("/version", lines))).isEqualTo(user);
    }

    /// The name of the user, or the status of the refusal.
    private String user(Exchange exchange) {
        try {
            filter.handle(exchange, _ -> Reply.text(200, ""));
            return exchange.user().name();
        } catch (ApiException refused) {
            return Integer.toString(refused.status().code());
        }
    }
}
