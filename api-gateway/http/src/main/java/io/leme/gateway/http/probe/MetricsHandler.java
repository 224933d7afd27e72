package io.leme.gateway.http.probe;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.NotFoundPage;
import io.leme.gateway.http.Reply;
import io.leme.gateway.telemetry.RequestMetrics;
import java.nio.charset.StandardCharsets;

/// Serves `/metrics` and `/metrics/slis` in the text format of Prometheus. As in its clients, the
/// parameter `name[]` selects metrics.
public record MetricsHandler(RequestMetrics metrics) implements Handler {
    private static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

    @Override
    public Reply handle(Exchange exchange) {
        String[] names = exchange.request().query().all("name[]").toArray(String[]::new);
        return switch (exchange.request().path()) {
            case "/metrics" -> reply(metrics.scrape(names));
            case "/metrics/slis" -> reply(metrics.scrapeProbes());
            default -> NotFoundPage.reply();
        };
    }

    private static Reply reply(String text) {
        return Reply.of(Reply.OK, TYPE, text.getBytes(StandardCharsets.UTF_8));
    }
}
