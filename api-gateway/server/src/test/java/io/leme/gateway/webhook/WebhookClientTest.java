package io.leme.gateway.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhookClientTest {
    /// A length of 0 stands for chunks.
    @ParameterizedTest
    @CsvSource({"200,0", "200,9", "500,9"})
    @Timeout(120)
    void anAnswerThatNeverEndsTimesOut(int status, int length) throws IOException {
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(status, length);
                    exchange.getResponseBody().write('{');
                    exchange.getResponseBody().flush();
                });
        server.start();
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        config.put("url", "http://127.0.0.1:" + server.getAddress().getPort());
        var client = new WebhookClient(new WebhookConnections(new NoServices()), config, 100);
        try {
            assertThatThrownBy(() -> client.post(config.objectNode(), "", Duration.ofMillis(150)))
                    .hasMessageEndingWith("context deadline exceeded");
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({"502,0,true", "429,0,true", "503,0,false", "503,2,true", "403,0,false"})
    void someFailuresAreWorthAnotherAttempt(int status, String retryAfter, boolean temporary)
            throws IOException {
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    exchange.getResponseHeaders().add("retry-after", retryAfter);
                    exchange.sendResponseHeaders(status, -1);
                    exchange.close();
                });
        server.start();
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        config.put("url", "http://127.0.0.1:" + server.getAddress().getPort());
        var client = new WebhookClient(new WebhookConnections(new NoServices()), config, 100);

        try {
            assertThatThrownBy(() -> client.post(config.objectNode(), "", Duration.ofMinutes(1)))
                    .isInstanceOfSatisfying(
                            WebhookCallException.class,
                            failure -> assertThat(failure.isTemporary()).isEqualTo(temporary));
        } finally {
            server.stop(0);
        }
    }
}
