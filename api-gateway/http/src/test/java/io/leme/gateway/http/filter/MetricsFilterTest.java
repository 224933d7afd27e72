package io.leme.gateway.http.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.leme.gateway.http.Reply;
import io.leme.gateway.http.TestRequest;
import io.leme.gateway.http.request.Query;
import io.leme.gateway.http.request.RequestInfoParser;
import io.leme.gateway.telemetry.RequestMeasurement;
import io.leme.gateway.telemetry.RequestMetrics;
import io.leme.gateway.telemetry.Samples;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class MetricsFilterTest {
    private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/n/deployments";

    private final RequestMetrics metrics = new RequestMetrics(() -> 0);
    private final MetricsFilter measuring = new MetricsFilter(metrics, InstantSource.system());

    @Test
    void answeredRequestsAreCountedByWhatTheyAsk() {
        measure(true, 201);
        measure(true, 201);

        assertThat(metrics.scrape())
                .containsPattern(
                        "apiserver_request_total\\{code=\"201\",component=\"apiserver\","
                                + "dry_run=\"\","
                                + "group=\"apps\",resource=\"deployments\",scope=\"namespace\","
                                + "subresource=\"\",verb=\"POST\",version=\"v1\"} 2.0")
                .contains("apiserver_request_duration_seconds_bucket");
    }

    @Test
    void whatIsNotServedMakesNoSeriesOfItsName() {
        measure(false, 400);
        measure(false, 404);

        assertThat(metrics.scrape()).doesNotContain("deployments").contains("code=\"404\"");
    }

    @Test
    void onlyWhatTheServerHasEndedIsATermination() {
        measure(true, 429);
        var _ =
                handle(
                        "POST",
                        DEPLOYMENTS,
                        true,
                        () -> {
                            RequestMeasurement.markTerminated();
                            return Reply.text(504, "");
                        });

        assertThat(samples().sum("apiserver_request_terminations_total", "code=504")).isEqualTo(1);
        assertThat(samples().sum("apiserver_request_terminations_total")).isEqualTo(1);
    }

    @Test
    void admittedRequestsAreInFlight() {
        var _ =
                handle(
                        "POST",
                        DEPLOYMENTS,
                        true,
                        () -> {
                            assertThat(samples().sum("apiserver_current_inflight_requests"))
                                    .isZero();
                            RequestMeasurement.markAdmitted();
                            assertThat(
                                            samples()
                                                    .sum(
                                                            "apiserver_current_inflight_requests",
                                                            "request_kind=mutating"))
                                    .isEqualTo(1);
                            return Reply.text(201, "");
                        });
    }

    @Test
    void aWatchIsCountedUntilItIsStoppedAndIsNotTimed() {
        var stops = new AtomicInteger();
        var source =
                new Reply.Source() {
                    @Override
                    public void writeTo(Reply.Sink sink) {}

                    @Override
                    public void stop() {
                        stops.incrementAndGet();
                    }
                };
        var watch =
                (Reply.Stream)
                        handle(
                                "GET",
                                "/api/v1/watch/pods",
                                true,
                                () -> new Reply.Stream(200, List.of(), source));
        assertThat(samples().sum("apiserver_longrunning_requests", "verb=WATCH", "resource=pods"))
                .isEqualTo(1);

        watch.source().stop();
        watch.source().stop();

        assertThat(stops).hasValue(2);
        assertThat(samples().sum("apiserver_longrunning_requests")).isZero();
        assertThat(samples().sum("apiserver_request_sli_duration_seconds_count")).isZero();
    }

    private Samples samples() {
        return new Samples(metrics.scrape());
    }

    private void measure(boolean served, int code) {
        var _ = handle("POST", DEPLOYMENTS, served, () -> Reply.json(code, new byte[0]));
    }

    private Reply handle(String method, String path, boolean served, Supplier<Reply> handler) {
        return measuring.handle(
                new TestRequest(method, path).exchange(),
                exchange -> {
                    exchange.setInfo(RequestInfoParser.parse(method, path, Query.EMPTY));
                    if (served) {
                        exchange.markServed();
                    }
                    return handler.get();
                });
    }
}
