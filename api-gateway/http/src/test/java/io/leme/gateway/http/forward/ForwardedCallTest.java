package io.leme.gateway.http.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.http.HttpField;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.wire.ByteRelay;
import io.leme.gateway.webhook.WebhookCalls;
import io.leme.machinery.meta.User;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What servers behind services receive, byte for byte, and which of them are trusted.
@Timeout(60)
class ForwardedCallTest extends AggregatedServerFixture {
    @Test
    void upgradesArePassedOnWithoutCredentials() throws Exception {
        awaitAvailable();
        Map<String, String> webSocket =
                Map.of(
                        "upgrade", "websocket",
                        "sec-websocket-key", "a2V5",
                        "sec-websocket-version", "13",
                        "sec-websocket-protocol", "base64url.bearer.authorization.k8s.io.dA, v5");
        for (var upgrade : Map.of("websocket", webSocket, "SPDY/3.1", SPDY).entrySet()) {
            String agreed =
                    "101 Switching Protocols\r\nUpgrade: " + upgrade.getKey() + "\r\n\r\nhello";
            try (var backend = new OneResponseServer(tls(), agreed)) {
                address = backend.address();

                var reply =
                        (Reply.Upgrade)
                                handle(BOATS + "/one/console", "GET", "", upgrade.getValue());

                assertThat(reply.fields()).contains(new HttpField("upgrade", upgrade.getKey()));
                try (var relay = (ByteRelay) reply.session()) {
                    assertThat(relay.backend().in().readNBytes(5)).asString().isEqualTo("hello");
                }
                assertThat(backend.header())
                        .contains("Upgrade: " + upgrade.getKey(), ": v5\r\n", "x-remote-user: jane")
                        .doesNotContain("earer", "root");
            }
        }
        assertThat(charged).hasValue(2);
    }

    @Test
    void aConnectionThatIsNotUpgradedIsNotRelayed() throws Exception {
        awaitAvailable();
        for (var answer :
                Map.of("200 OK", "503 ", "302 Found", "503 ", "403 Forbidden", "403 no")
                        .entrySet()) {
            try (var backend =
                    new OneResponseServer(
                            tls(), answer.getKey() + "\r\nContent-Length: 2\r\n\r\nno")) {
                address = backend.address();

                assertThat(text(handle(BOATS, "POST", "", SPDY))).startsWith(answer.getValue());
                backend.awaitClosed();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jane", "j\u00f6rg \u540d"})
    void theServerGetsThePathAndTheUserThatWereAuthorized(String name) throws Exception {
        awaitAvailable();
        user = new User(name, "7", List.of("a"), new TreeMap<>(Map.of("a.b/c", List.of("d"))));
        Map<String, String> headers =
                Map.of(
                        "connection",
                        "x-hop, x-remote-group",
                        "x-hop",
                        "secret",
                        "x-forwarded-host",
                        "secret",
                        "proxy-authorization",
                        "secret",
                        "impersonate-user",
                        "secret",
                        "x-remote-extra-scopes",
                        "secret",
                        "sec-websocket-protocol",
                        "secret",
                        "x-forwarded-for",
                        "192.0.2.1",
                        "accept",
                        "a/b");
        String answer =
                String.join(
                        "\r\n",
                        "200 OK",
                        "Access-Control-Allow-Origin: *",
                        "Warning: w",
                        "Content-Length: 0",
                        "",
                        "");
        try (var backend = new OneResponseServer(tls(), answer)) {
            address = backend.address();

            Reply reply = handle(BOATS + "/a%2F?e\u0301", "GET", "", headers);

            assertThat(reply.fields()).containsExactly(new HttpField("warning", "w"));
            assertThat(backend.header())
                    .startsWith("GET " + BOATS + "/a%252F%3Fe%CC%81?a=b+c ")
                    .contains(
                            "X-Remote-User: " + name,
                            "X-Remote-Uid: 7",
                            "Audit-Id: id-7",
                            "X-Forwarded-Proto: https",
                            "X-Remote-Group: a",
                            "X-Remote-Extra-A.b%2fc: d",
                            "X-Forwarded-For: 192.0.2.1, 127.0.0.7",
                            "Accept: a/b")
                    .doesNotContain("secret");
        }
    }

    @Test
    void aServerNeedsTheNameOfItsServiceAndNotItsAddress() throws Exception {
        awaitAvailable();
        SSLContext other = tls("other", List.of("other.default.svc", "127.0.0.1", "localhost"));
        for (Map<String, String> headers : List.of(Map.<String, String>of(), SPDY)) {
            try (var backend =
                    new OneResponseServer(other, "200 OK\r\nContent-Length: 0\r\n\r\n")) {
                address = backend.address();

                assertThat(text(handle(BOATS, "POST", "", headers)))
                        .startsWith("503")
                        .contains("s.default.svc");
            }
        }
    }

    @Test
    void aWebhookIsCalledAtTheAddressOfItsService() throws Exception {

        ObjectNode config = tree("{'service':{'namespace':'default','name':'s','path':'/hook'}}");
        config.put("caBundle", authority());
        try (var backend = new OneResponseServer(tls(), "200 OK\r\nContent-Length: 2\r\n\r\n{}")) {
            address = backend.address();
            var _ = WebhookCalls.post(_ -> address, config, "t=1", Duration.ofMinutes(1));
            assertThat(backend.header())
                    .startsWith("POST /hook?t=1 HTTP/1.1")
                    .contains("Host: s.default.svc:443");
        }

        address = server.getAddress();
        config.withObject("/service").put("name", "other");
        assertThatThrownBy(() -> WebhookCalls.post(_ -> address, config, "", Duration.ofMinutes(1)))
                .hasMessageStartingWith("Post \"https://other.default.svc:443/hook?timeout=30s\": ")
                .hasMessageContaining("s.default.svc");
    }
}
