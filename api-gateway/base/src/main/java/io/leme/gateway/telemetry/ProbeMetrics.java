package io.leme.gateway.telemetry;

import io.leme.common.process.ProcessMetric;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The results of health checks, for `/metrics/slis`. They have a registry of their own, because
/// that path is scraped every few seconds. Thread-safe.
final class ProbeMetrics {
    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Gauge results;
    private final Counter runs;
    private final Map<String, Boolean> ready = new ConcurrentHashMap<>();

    ProbeMetrics() {
        var families = new MetricFamilies(registry.getPrometheusRegistry());
        results =
                families.gauge(
                        "kubernetes_healthcheck",
                        "Whether a check has passed when it last ran.",
                        "name",
                        "type");
        runs =
                families.counter(
                        "kubernetes_healthchecks_total",
                        "Runs of a health check.",
                        "name",
                        "type",
                        "status");
        families.observe(ProcessMetric.START_TIME);
    }

    void record(String probe, String check, boolean passed) {
        if (probe.equals("readyz")) {
            ready.put(check, passed);
        }
        results.labelValues(check, probe).set(passed ? 1 : 0);
        runs.labelValues(check, probe, passed ? "success" : "error").inc();
    }

    /// Adds a summary to `/metrics`, so that an alert needs no second scrape job.
    void bindTo(MetricFamilies families) {
        families.observeValues(
                "leme_gateway_ready",
                "Whether each check of /readyz has passed when it last ran.",
                series -> series.call(ready.containsValue(false) ? 0 : 1));
    }

    String scrape() {
        return registry.scrape();
    }
}
