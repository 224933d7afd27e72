package io.leme.gateway.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.workqueue.ExponentialBackoff;
import io.leme.machinery.workqueue.QueueObserver;
import io.leme.machinery.workqueue.QueueThreads;
import io.leme.machinery.workqueue.WorkQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class RequestMetricsTest {
    private static final GroupResource DEPLOYMENTS = new GroupResource("apps", "deployments");

    private final AtomicLong nanos = new AtomicLong();
    private final RequestMetrics metrics = new RequestMetrics(nanos::get);

    private Samples samples() {
        return new Samples(metrics.scrape());
    }

    @Test
    void theHighestCountIsShownForASecondAfterItHasFallen() {
        var mark = new HighWaterMark(nanos::get);
        mark.add(5);
        mark.add(-4);

        nanos.set(1_500_000_000L);
        assertThat(mark.get()).isEqualTo(5);
        nanos.set(2_000_000_000L);
        assertThat(mark.get()).isEqualTo(1);
        mark.add(3);
        mark.add(-2);
        nanos.set(60_000_000_000L);
        assertThat(mark.get()).isEqualTo(2);
    }

    @Test
    void labelsPastTheLimitKeepOnlyTheirVerb() {
        for (int i = 0; i < RequestMetrics.MAX_LABEL_SETS; i++) {
            var _ = metrics.of(labels("r" + i));
        }
        metrics.of(labels("r0")).count(200, false);
        metrics.of(labels("late")).count(200, false);

        assertThat(samples().sum("apiserver_request_total", "resource=r0")).isEqualTo(1);
        assertThat(samples().sum("apiserver_request_total", "resource=", "verb=GET")).isEqualTo(1);
    }

    @Test
    void theDurationOfTheSloLeavesOutWhatWasExcludedAlsoOnAnotherThread() {
        RequestMeasurement measurement = metrics.begin(false);
        Supplier<Long> webhook =
                () -> RequestMeasurement.excluding(() -> nanos.addAndGet(5_000_000));
        var _ =
                measurement.around(() ->
                        CompletableFuture.supplyAsync(RequestMeasurement.carry(webhook)).join());
        assertThat(measurement.excludedNanos()).isEqualTo(5_000_000);

        metrics.of(labels("pods"))
                .time(
                        Duration.ofSeconds(1).plusNanos(measurement.excludedNanos()),
                        measurement,
                        false);

        assertThat(samples().sum("apiserver_request_sli_duration_seconds_bucket", "le=1.0"))
                .isEqualTo(1);
        assertThat(samples().sum("apiserver_request_duration_seconds_bucket", "le=1.0")).isZero();
    }

    @Test
    void theSeriesThatBurnRatesAddUpExistFromTheStart() {
        assertThat(metrics.scrape())
                .containsPattern("sli_duration_seconds_bucket.*scope=\"cluster\".*le=\"30.0\"} 0")
                .containsPattern("sli_duration_seconds_bucket.*scope=\"namespace\".*le=\"5.0\"} 0")
                .containsPattern("apiserver_request_total.code=\"500\".*verb=\"GET\"")
                .containsPattern("apiserver_request_total.code=\"500\".*verb=\"POST\"");
    }

    @Test
    void expiredCertificatesAreInTheFirstBucket() {
        metrics.recordCertificate(Duration.ofHours(-1));
        metrics.recordCertificate(Duration.ofDays(3));

        String buckets = "apiserver_client_certificate_expiration_seconds_bucket";
        assertThat(samples().sum(buckets, "le=0.0")).isEqualTo(1);
        assertThat(samples().sum(buckets, "le=86400.0")).isEqualTo(1);
        assertThat(samples().sum(buckets, "le=604800.0")).isEqualTo(2);
    }

    @Test
    void theStateIsReadAtEachScrape() {
        var objects = new AtomicLong(-1);
        var service =
                new StateMetrics.ApiService(
                        "v1.example.com", false, Map.of("MissingEndpoints", 2L));
        metrics.bind(
                new StateMetrics(
                        JsonNodeFactory.instance.objectNode().put("gitVersion", "v1.2.3"),
                        () -> Map.of(DEPLOYMENTS, objects.get()),
                        Map::of,
                        () -> List.of(service)));
        assertThat(samples().sum("apiserver_storage_objects", "resource=deployments.apps"))
                .isEqualTo(-1);
        objects.set(7);

        Samples samples = samples();
        assertThat(samples.sum("apiserver_resource_objects", "group=apps", "resource=deployments"))
                .isEqualTo(7);
        assertThat(samples.sum("aggregator_unavailable_apiservice", "name=v1.example.com"))
                .isEqualTo(1);
        assertThat(
                        samples.sum(
                                "aggregator_unavailable_apiservice_total",
                                "reason=MissingEndpoints"))
                .isEqualTo(2);
        assertThat(samples.sum("kubernetes_build_info", "git_version=v1.2.3")).isEqualTo(1);
    }

    @Test
    void failedCallsOfTheStoreAreCountedAndTimedToo() {
        var updates = new StoreCallMetrics(metrics).of("update", DEPLOYMENTS);
        assertThat(updates.measure(() -> "done")).isEqualTo("done");
        assertThatThrownBy(() -> updates.measure(() -> List.of().getFirst()))
                .isInstanceOf(RuntimeException.class);

        Samples samples = samples();
        assertThat(samples.sum("etcd_requests_total", "operation=update", "group=apps"))
                .isEqualTo(2);
        assertThat(samples.sum("etcd_request_duration_seconds_count", "resource=deployments"))
                .isEqualTo(2);
        assertThat(samples.sum("etcd_request_errors_total")).isEqualTo(1);
    }

    @Test
    void theDepthOfAQueueFollowsItsKeys() throws InterruptedException {
        var started = new CountDownLatch(1);
        WorkQueue.Processor<String> blocking =
                _ -> {
                    started.countDown();
                    new CountDownLatch(1).await();
                    return true;
                };
        WorkQueue<String> queue =
                ScopedValue.where(QueueObserver.SOURCE, new QueueMetrics(metrics))
                        .call(() ->
                                new WorkQueue<>(
                                        QueueThreads.virtual("test"),
                                        1,
                                        ExponentialBackoff.upTo(Duration.ofSeconds(1)),
                                        blocking));
        try (queue) {
            List.of("a", "b", "b", "c", "d").forEach(queue::add);
            started.await();
            queue.remove("c");

            assertThat(samples().sum("workqueue_adds_total", "name=test")).isEqualTo(4);
            assertThat(samples().sum("workqueue_depth", "name=test")).isEqualTo(2);
            assertThat(samples().sum("workqueue_queue_duration_seconds_count")).isEqualTo(1);
        }
        assertThat(samples().sum("workqueue_depth")).isZero();
    }

    private static RequestMetrics.Labels labels(String resource) {
        return new RequestMetrics.Labels("GET", "example.com", "v1", resource, "", "resource");
    }
}
