package io.leme.gateway.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Counts requests and measures their duration. Thread-safe.
///
/// The number of time series is limited by the size of the catalog: callers pass only resources
/// that were found there, and no other value that clients choose.
public final class RequestMetrics {
    private static final Duration[] BUCKETS = {
        Duration.ofMillis(5),
        Duration.ofMillis(25),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(200),
        Duration.ofMillis(400),
        Duration.ofMillis(600),
        Duration.ofMillis(800),
        Duration.ofSeconds(1),
        Duration.ofMillis(1250),
        Duration.ofMillis(1500),
        Duration.ofSeconds(2),
        Duration.ofSeconds(3),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10),
        Duration.ofSeconds(30),
        Duration.ofSeconds(60)
    };

    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final FlowMetrics flows = new FlowMetrics(registry);

    /// The meters of the registry by their labels, because the registry sorts and compares tags at
    /// each look-up.
    private final Map<Outcome, Counter> counters = new ConcurrentHashMap<>();

    private final Map<Labels, Timer> timers = new ConcurrentHashMap<>();

    public RequestMetrics() {
        new JvmMemoryMetrics().bindTo(registry);
        new ProcessorMetrics().bindTo(registry);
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
        private Tags tags() {
            return Tags.of(
                    "verb", verb,
                    "group", group,
                    "version", version,
                    "resource", resource,
                    "subresource", subresource,
                    "scope", scope,
                    "component", "apiserver");
        }
    }

    /// The labels of the counter of requests.
    private record Outcome(Labels labels, int code, boolean dryRun) {}

    /// Records a completed request.
    ///
    /// @param timed whether to record the duration, which is meaningless for watches
    public void record(Labels labels, int code, boolean dryRun, Duration took, boolean timed) {
        Outcome outcome = new Outcome(labels, code, dryRun);
        Counter counter = counters.get(outcome);
        (counter == null ? counters.computeIfAbsent(outcome, this::counter) : counter).increment();
        if (timed) {
            Timer timer = timers.get(labels);
            (timer == null ? timers.computeIfAbsent(labels, this::timer) : timer).record(took);
        }
    }

    private Counter counter(Outcome outcome) {
        String code = Integer.toString(outcome.code());
        return Counter.builder("apiserver_request")
                .tags(
                        outcome.labels()
                                .tags()
                                .and("code", code, "dry_run", outcome.dryRun() ? "All" : ""))
                .register(registry);
    }

    private Timer timer(Labels labels) {
        return histogram("apiserver_request_duration", labels.tags(), registry);
    }

    static Timer histogram(String name, Tags tags, MeterRegistry registry) {
        return Timer.builder(name).tags(tags).serviceLevelObjectives(BUCKETS).register(registry);
    }

    public void bind(MemoryMetrics memory) {
        memory.bindTo(registry);
    }

    /// For the other classes of metrics, which are scraped with these.
    MeterRegistry registry() {
        return registry;
    }

    MetricFamilies families() {
        return new MetricFamilies(registry.getPrometheusRegistry());
    }

    /// The metrics of priority and fairness, which are scraped with these.
    public FlowMetrics flows() {
        return flows;
    }

    /// All metrics in Prometheus text format.
    public String scrape() {
        return registry.scrape();
    }
}
