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
import java.util.concurrent.atomic.AtomicInteger;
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
        try {
            assertThatThrownBy(() ->
                            WebhookCalls.post(new NoServices(), config, "", Duration.ofMillis(150)))
                    .hasMessageEndingWith("context deadline exceeded");
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "502,0,true,11",
        "429,0,true,11",
        "503,0,false,11",
        "503,120,true,1",
        "403,0,false,1",
        "500,soon,true,1"
    })
    void someFailuresAreWorthAnotherAttempt(
            int status, String retryAfter, boolean temporary, int expectedCalls)
            throws IOException {
        var calls = new AtomicInteger();
        var server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    calls.incrementAndGet();
                    exchange.getRequestBody().readAllBytes();
                    exchange.getResponseHeaders().add("retry-after", retryAfter);
                    exchange.sendResponseHeaders(status, -1);
                    exchange.close();
                });
        server.start();
        ObjectNode config = JsonNodeFactory.instance.objectNode();
        config.put("url", "http://127.0.0.1:" + server.getAddress().getPort());

        try {
            assertThatThrownBy(() ->
                            WebhookCalls.post(new NoServices(), config, "", Duration.ofMinutes(1)))
                    .isInstanceOfSatisfying(
                            WebhookCallException.class,
                            failure -> assertThat(failure.isTemporary()).isEqualTo(temporary));
            assertThat(calls).hasValue(expectedCalls);
        } finally {
            server.stop(0);
        }
    }
}
