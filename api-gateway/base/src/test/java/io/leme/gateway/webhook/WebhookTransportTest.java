package io.leme.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.leme.gateway.outbound.HttpUrl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the connections to a webhook are used.
class WebhookTransportTest {
    @Test
    void aConnectionThatIsResetIsWorthAnotherAttempt() throws IOException {
        try (var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            var _ = Thread.ofVirtual().start(() -> resetAll(server));
            ObjectNode config = JsonNodeFactory.instance.objectNode();
            config.put("url", "http://127.0.0.1:" + server.getLocalPort());

            assertThatThrownBy(() ->
                            WebhookCalls.post(new NoServices(), config, "", Duration.ofMinutes(1)))
                    .isInstanceOfSatisfying(
                            WebhookCallException.class,
                            failure -> assertThat(failure.isTemporary()).isTrue());
        }
    }

    /// Resets each connection when its request, an empty object, has arrived.
    private static void resetAll(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket socket = server.accept()) {
                socket.setSoLinger(true, 0);
                int last = 0;
                while (last != '}' && last != -1) {
                    last = socket.getInputStream().read();
                }
            } catch (IOException _) {
                return;
            }
        }
    }

    /// Only parses the URLs.
    @ParameterizedTest
    @CsvSource({
        "LocalHost,false",
        "127.0.0.2,false",
        "[::1],false",
        "hook.example,true",
        "192.0.2.1,true"
    })
    void callsOfAnotherMachineShareNoConnection(String host, boolean http1) {
        assertThat(ConfiguredWebhook.sharesConnections(HttpUrl.parse("https://" + host)))
                .isEqualTo(!http1);
    }
}
