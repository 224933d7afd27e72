package io.leme.gateway.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.datapoints.GaugeDataPoint;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/// The meters of one set of labels. Each appears with its first value. Thread-safe.
public final class RequestMeters {
    private final RequestMetrics.Labels labels;
    private final MeterRegistry registry;
    private final Histogram sli;
    private final Gauge longRunning;
    private final Map<Outcome, Counter> counters = new ConcurrentHashMap<>();
    private volatile @Nullable Durations durations;

    private record Outcome(int code, boolean dryRun) {}

    private record Durations(Timer whole, DistributionDataPoint sli) {}

    RequestMeters(
            RequestMetrics.Labels labels,
            MeterRegistry registry,
            Histogram sli,
            Gauge longRunning) {
        this.labels = labels;
        this.registry = registry;
        this.sli = sli;
        this.longRunning = longRunning;
    }

    public void count(int code, boolean dryRun) {
        var outcome = new Outcome(code, dryRun);
        Counter counter = counters.get(outcome);
        (counter == null ? counters.computeIfAbsent(outcome, this::counter) : counter).increment();
    }

    public void countTermination(int code) {
        registry.counter(
                        "apiserver_request_terminations",
                        labels.tags().and("code", Integer.toString(code)))
                .increment();
    }

    /// A dry run does not count for the SLO, as in kube-apiserver.
    public void time(Duration took, RequestMeasurement measurement, boolean dryRun) {
        Durations known = durations;
        if (known == null) {
            known =
                    new Durations(
                            RequestMetrics.histogram(
                                    "apiserver_request_duration", labels.tags(), registry),
                            sli.labelValues(labels.values()));
            durations = known;
        }
        known.whole().record(took);
        if (!dryRun) {
            known.sli()
                    .observe(
                            MetricFamilies.seconds(
                                    Math.max(0, took.toNanos() - measurement.excludedNanos())));
        }
    }

    /// Counts a watch or a connection as open.
    ///
    /// @return ends that; any thread may run it, more than once
    public Runnable open() {
        GaugeDataPoint open = longRunning.labelValues(labels.values());
        open.inc();
        var ended = new AtomicBoolean();
        return () -> {
            if (!ended.getAndSet(true)) {
                open.dec();
            }
        };
    }

    void publishZero(int code) {
        var _ = counter(new Outcome(code, false));
    }

    private Counter counter(Outcome outcome) {
        String code = Integer.toString(outcome.code());
        return registry.counter(
                "apiserver_request",
                labels.tags().and("code", code, "dry_run", outcome.dryRun() ? "All" : ""));
    }
}
