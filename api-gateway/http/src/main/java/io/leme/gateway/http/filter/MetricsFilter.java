package io.leme.gateway.http.filter;

import io.leme.gateway.http.Exchange;
import io.leme.gateway.http.Handler;
import io.leme.gateway.http.Reply;
import io.leme.gateway.http.ReplyEnd;
import io.leme.gateway.http.Request;
import io.leme.gateway.http.request.RequestInfo;
import io.leme.gateway.telemetry.RequestMeasurement;
import io.leme.gateway.telemetry.RequestMeters;
import io.leme.gateway.telemetry.RequestMetrics;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;

/// Counts and times requests for resources. Requests for resources that were not found are counted
/// without labels for them, so that clients can't create arbitrary time series.
record MetricsFilter(RequestMetrics metrics, InstantSource clock) implements Filter {

    @Override
    @SuppressWarnings("JavaUtilDate") // A certificate has no other.
    public Reply handle(Exchange exchange, Handler next) {
        Instant start = clock.instant();
        Request request = exchange.request();
        List<X509Certificate> chain = request.credentials().certificates();
        if (!chain.isEmpty()) {
            metrics.recordCertificate(
                    Duration.ofMillis(
                            chain.getFirst().getNotAfter().getTime() - start.toEpochMilli()));
        }
        boolean reading = request.method().equals("GET") || request.method().equals("HEAD");
        RequestMeasurement measurement = metrics.begin(reading);
        Reply reply = measurement.around(() -> next.handle(exchange));
        if (!(exchange.findInfo().orElse(null) instanceof RequestInfo.OfResource info)) {
            if (measurement.isTerminated()) {
                metrics.of(RequestMetrics.Labels.unknown(reading ? "GET" : "other"))
                        .countTermination(reply.code());
            }
            return reply;
        }
        RequestMeters meters =
                metrics.of(
                        exchange.isServed()
                                ? labels(info, !info.name().isEmpty())
                                : RequestMetrics.Labels.unknown(verb(info)));
        boolean dryRun = !request.query().text("dryRun").isEmpty();
        meters.count(reply.code(), dryRun);
        if (measurement.isTerminated()) {
            meters.countTermination(reply.code());
        }
        if (info.isLongRunning()) {
            return ReplyEnd.isPending(reply) ? ReplyEnd.before(reply, meters.open()) : reply;
        }
        meters.time(Duration.between(start, clock.instant()), measurement, dryRun);
        return reply;
    }

    static RequestMetrics.Labels labels(RequestInfo.OfResource info, boolean named) {
        String scope;
        if (named) {
            scope = "resource";
        } else {
            scope = info.namespace().isEmpty() ? "cluster" : "namespace";
        }
        return new RequestMetrics.Labels(
                verb(info),
                info.group(),
                info.version(),
                info.resource(),
                info.subresource(),
                scope);
    }

    /// Verbs as kube-apiserver reports them: the HTTP method, except for lists, watches, collection
    /// deletes and connections.
    private static String verb(RequestInfo.OfResource info) {
        if (info.isConnect()) {
            return "CONNECT";
        }
        return switch (info.verb()) {
            case "create" -> "POST";
            case "update" -> "PUT";
            default -> info.verb().toUpperCase(Locale.ROOT);
        };
    }
}
