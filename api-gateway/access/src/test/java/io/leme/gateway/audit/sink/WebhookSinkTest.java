package io.leme.gateway.audit.sink;

import static io.leme.fixtures.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.leme.gateway.config.AuditSettings;
import io.leme.gateway.kubeconfig.WebhookKubeconfig;
import io.leme.gateway.telemetry.AuditMetrics;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.gateway.webhook.WebhookClient;
import io.leme.machinery.memory.MemoryBudget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WebhookSinkTest {
    private static final byte[] EVENT = "{\"a\":1}".getBytes(StandardCharsets.UTF_8);

    private final List<String> bodies = new CopyOnWriteArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();
    private final RequestMetrics scraped = new RequestMetrics(() -> 0);
    private WebhookClient client;
    private HttpServer receiver;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        receiver =
                HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        receiver.createContext(
                "/",
                exchange -> {
                    bodies.add(
                            new String(
                                    exchange.getRequestBody().readAllBytes(),
                                    StandardCharsets.UTF_8));
                    exchange.sendResponseHeaders(failures.getAndDecrement() > 0 ? 403 : 200, -1);
                    exchange.close();
                });
        receiver.start();
        client = client(folder, "server: 'http://$HOST/'");
    }

    private WebhookClient client(Path folder, String cluster) throws IOException {
        String kubeconfig =
                """
                current-context: c
                contexts: [{name: c, context: {cluster: c}}]
                clusters: [{name: c, cluster: {%s}}]
                """
                        .formatted(
                                cluster.replace(
                                        "$HOST", "127.0.0.1:" + receiver.getAddress().getPort()));
        return WebhookKubeconfig.read(
                Files.writeString(folder.resolve("config"), kubeconfig), Optional.empty());
    }

    @AfterEach
    void stop() {

        receiver.stop(0);
    }

    @Test
    void aListIsPostedAgainUntilItIsTaken() throws Exception {
        failures.set(2);

        new WebhookSink(client, Duration.ZERO).write(List.of(EVENT, EVENT));

        assertThat(bodies)
                .hasSize(3)
                .containsOnly(
                        """
                        {"kind":"EventList","apiVersion":"audit.k8s.io/v1","metadata":{},\
                        "items":[{"a":1},{"a":1}]}
                        """);
    }

    @Test
    void aListFollowsARedirectWithThePasswordOfTheUrl(@TempDir Path folder) throws Exception {
        List<String> calls = new CopyOnWriteArrayList<>();
        receiver.createContext(
                "/events",
                exchange -> {
                    calls.add(
                            exchange.getRequestURI()
                                    + " "
                                    + exchange.getRequestHeaders().getFirst("authorization"));
                    exchange.getRequestBody().readAllBytes();
                    exchange.getResponseHeaders()
                            .add("location", calls.size() == 1 ? "/events/" : "/");
                    exchange.sendResponseHeaders(307, -1);
                    exchange.close();
                });
        var sink =
                new WebhookSink(
                        client(folder, "server: 'http://a:b@$HOST//events/?c=d'"), Duration.ZERO);

        sink.write(List.of(EVENT));

        assertThat(calls).containsExactly("/events?timeout=30s Basic YTpi", "/events/ Basic YTpi");
        assertThat(bodies).singleElement().asString().contains("EventList");
    }

    @Test
    void theProxyOfAKubeconfigIsUsedAndNoErrorHasAPassword(@TempDir Path folder) throws Exception {
        receiver.createContext(
                "/loop",
                exchange -> {
                    bodies.add(
                            exchange.getRequestURI()
                                    + " "
                                    + exchange.getRequestHeaders().getFirst("proxy-authorization"));
                    exchange.getRequestBody().readAllBytes();
                    exchange.getResponseHeaders().add("location", "/loop");
                    exchange.sendResponseHeaders(308, -1);
                    exchange.close();
                });
        WebhookClient proxied =
                client(
                        folder,
                        "server: 'http://me:secret@$HOST/loop', proxy-url: 'http://a:b@$HOST'");
        String url = "http://127.0.0.1:" + receiver.getAddress().getPort() + "/loop?timeout=30s";

        assertThatThrownBy(() -> proxied.deliver(List.of(EVENT), Duration.ofMinutes(1)))
                .hasMessage("Post \"" + url + "\": stopped after 10 redirects");
        assertThat(bodies).hasSize(10).startsWith(url + " Basic YTpi");
        assertThatThrownBy(() ->
                        client(folder, "server: 'http://$HOST', proxy-url: 'ftp://a:secret@$HOST'"))
                .hasMessageContaining("proxy-url")
                .hasMessageNotContaining("secret");
    }

    @Test
    void afterFiveAttemptsOnlyTheStrictModeFailsTheRequest() {
        failures.set(100);

        assertThat(open(new AuditSettings.Mode.Blocking(false), Duration.ZERO).deliver(EVENT))
                .isTrue();
        assertThat(open(new AuditSettings.Mode.Blocking(true), Duration.ZERO).deliver(EVENT))
                .isFalse();

        assertThat(bodies).hasSize(10);
        assertThat(scraped.scrape()).contains("error_total{plugin=\"webhook\"} 2.0");
    }

    @Test
    void aStoppingGatewayMakesTheLastAttemptWithoutAPause() {
        failures.set(1);
        var mode = new AuditSettings.Mode.Batch(10, 1, Duration.ZERO, Optional.empty());

        try (Delivery delivery = open(mode, Duration.ofDays(1))) {
            assertThat(delivery.deliver(EVENT)).isTrue();
            eventually(() -> bodies.size() == 1);
        }

        assertThat(bodies).hasSize(2);
        assertThat(scraped.scrape()).contains("error_total{plugin=\"webhook\"} 0.0");
    }

    private Delivery open(AuditSettings.Mode mode, Duration backoff) {
        return Delivery.open(
                new WebhookSink(client, backoff),
                mode,
                Long.MAX_VALUE,
                new MemoryBudget(1 << 30, System::nanoTime),
                new AuditMetrics(scraped));
    }
}
