package io.leme.gateway.telemetry;

import io.leme.common.process.ProcessMetric;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// Counts requests and measures their duration. Thread-safe.
///
/// Callers pass only resources that are served, and no other value that clients choose. An
/// aggregated API server may be asked for any resource, so the number of labels has a limit too.
public final class RequestMetrics {
    static final int MAX_LABEL_SETS = 5000;

    private static final long[] BOUNDS_MILLIS = {
        5, 25, 50, 100, 200, 400, 600, 800, 1000, 1250, 1500, 2000, 3000, 4000, 5000, 6000, 8000,
        10_000, 15_000, 20_000, 30_000, 45_000, 60_000
    };
    private static final long FIRST_SLI_BOUND_MILLIS = 50;

    /// From no time over half an hour to a year.
    private static final double[] CERTIFICATE_BOUNDS = {
        0,
        1800,
        3600,
        7200,
        21_600,
        43_200,
        86_400,
        172_800,
        345_600,
        604_800,
        2_592_000,
        7_776_000,
        15_552_000,
        31_104_000
    };

    private final LongSupplier nanoTime;
    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    /// For a counter that kube-apiserver has named like a gauge.
    private final PrometheusMeterRegistry apart =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    private final FlowMetrics flows;
    private final ProbeMetrics probes = new ProbeMetrics();
    private final HighWaterMark readsInFlight;
    private final HighWaterMark writesInFlight;
    private final Histogram sli;
    private final Histogram certificates;
    private final Gauge longRunning;

    /// The meters of the registry by their labels, because the registry sorts and compares tags at
    /// each look-up.
    private final Map<Labels, RequestMeters> meters = new ConcurrentHashMap<>();

    /// @param nanoTime measures durations, also for the other classes of metrics
    public RequestMetrics(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        flows = new FlowMetrics(registry, nanoTime);
        readsInFlight = new HighWaterMark(nanoTime);
        writesInFlight = new HighWaterMark(nanoTime);
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
        MetricFamilies families = families();
        ProcessMetric.all().forEach(families::observe);
        probes.bindTo(families);
        sli =
                families.histogram(
                        "apiserver_request_sli_duration_seconds",
                        "Duration of requests without the time of webhooks and of the"
                                + " queues of priority and fairness.",
                        boundsFrom(FIRST_SLI_BOUND_MILLIS),
                        Labels.NAMES);
        certificates =
                families.histogram(
                        "apiserver_client_certificate_expiration_seconds",
                        "Remaining lifetime of the client certificates of requests.",
                        CERTIFICATE_BOUNDS);
        longRunning =
                families.gauge(
                        "apiserver_longrunning_requests",
                        "Open watches and connections.",
                        Labels.NAMES);
        families.observeValues(
                "apiserver_current_inflight_requests",
                "Most requests at once in the last second.",
                series -> {
                    series.call(readsInFlight.get(), "readOnly");
                    series.call(writesInFlight.get(), "mutating");
                },
                "request_kind");
        publishZeros();
    }

    /// The burn rates of kube-prometheus are sums over these series, and have no value while one is
    /// missing. kube-apiserver soon has them from its own requests, which the gateway does not send
    /// by HTTP.
    private void publishZeros() {
        for (String scope : List.of("namespace", "cluster")) {
            sli.initLabelValues(new Labels("LIST", "", "", "", "", scope).values());
        }
        for (String verb : List.of("GET", "POST")) {
            of(Labels.unknown(verb)).publishZero(500);
        }
    }

    /// The labels of a request, with the names and values of kube-apiserver.
    ///
    /// @param scope `resource` for one object, `namespace` or `cluster` for many
    public record Labels(
            String verb,
            String group,
            String version,
            String resource,
            String subresource,
            String scope) {
        private static final String[] NAMES = {
            "verb", "group", "version", "resource", "subresource", "scope", "component"
        };

        /// Of a request for something that is not served, or not known to be.
        public static Labels unknown(String verb) {
            return new Labels(verb, "", "", "", "", "");
        }

        String[] values() {
            return new String[] {verb, group, version, resource, subresource, scope, "apiserver"};
        }

        Tags tags() {
            String[] values = values();
            Tags tags = Tags.empty();
            for (int i = 0; i < values.length; i++) {
                tags = tags.and(NAMES[i], values[i]);
            }
            return tags;
        }
    }

    /// @param reading whether the request changes nothing
    public RequestMeasurement begin(boolean reading) {
        return new RequestMeasurement(reading ? readsInFlight : writesInFlight, probes, nanoTime);
    }

    /// Past the limit, new labels lose all but their verb.
    public RequestMeters of(Labels labels) {
        RequestMeters known = meters.get(labels);
        if (known != null) {
            return known;
        }
        return meters.computeIfAbsent(
                meters.size() < MAX_LABEL_SETS ? labels : Labels.unknown(labels.verb()),
                each -> new RequestMeters(each, registry, sli, longRunning));
    }

    /// @param remaining negative if the certificate has expired
    public void recordCertificate(Duration remaining) {
        certificates.observe((double) remaining.toSeconds());
    }

    /// The bounds of kube-apiserver's durations, in seconds.
    static double[] boundsFrom(long firstMillis) {
        return LongStream.of(BOUNDS_MILLIS)
                .filter(millis -> millis >= firstMillis)
                .mapToDouble(millis -> millis / 1000.0)
                .toArray();
    }

    static Timer histogram(String name, Tags tags, MeterRegistry registry) {
        Duration[] bounds =
                LongStream.of(BOUNDS_MILLIS).mapToObj(Duration::ofMillis).toArray(Duration[]::new);
        return Timer.builder(name).tags(tags).serviceLevelObjectives(bounds).register(registry);
    }

    public void bind(MemoryMetrics memory) {
        memory.bindTo(registry);
    }

    public void bind(ClusterMetrics cluster) {
        cluster.bindTo(families());
    }

    public void bind(StateMetrics state) {
        state.bindTo(families(), new MetricFamilies(apart.getPrometheusRegistry()));
    }

    /// @param expiries by file; asked at each scrape
    public void bindCertificates(Supplier<Map<Path, Instant>> expiries) {
        families()
                .observeValues(
                        "leme_certificate_expiry_timestamp_seconds",
                        "When the first certificate in a file expires.",
                        series ->
                                expiries.get()
                                        .forEach((file, end) ->
                                                series.call(
                                                        (double) end.getEpochSecond(),
                                                        file.toString())),
                        "file");
    }

    /// For the other classes of metrics, which are scraped with these.
    MeterRegistry registry() {
        return registry;
    }

    LongSupplier nanoClock() {
        return nanoTime;
    }

    MetricFamilies families() {
        return new MetricFamilies(registry.getPrometheusRegistry());
    }

    /// The metrics of priority and fairness, which are scraped with these.
    public FlowMetrics flows() {
        return flows;
    }

    /// These metrics in Prometheus text format, or all if there are no names.
    public String scrape(String... names) {
        Set<String> selected = names.length == 0 ? null : Set.copyOf(List.of(names));
        return registry.scrape("text/plain", selected) + apart.scrape("text/plain", selected);
    }

    /// The results of the health checks in that format.
    public String scrapeProbes() {
        return probes.scrape();
    }
}
