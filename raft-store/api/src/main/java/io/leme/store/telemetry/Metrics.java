package io.leme.store.telemetry;

import io.leme.common.process.ProcessMetric;
import io.leme.store.base.Histogram;
import io.leme.store.base.Usage;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// The metrics of one member, for Prometheus. Names are those of the exported text; counters are
/// registered without their suffix `_total`.
public final class Metrics {
    private static final int BUCKETS = 14;
    private static final Duration[] CALL_BUCKETS =
            LongStream.of(5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000)
                    .mapToObj(Duration::ofMillis)
                    .toArray(Duration[]::new);

    private final PrometheusMeterRegistry registry =
            new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

    /// Prevents garbage collection, because the registry has only weak references to the values of
    /// counters.
    private final Queue<LongSupplier> kept = new ConcurrentLinkedQueue<>();

    private final Queue<MetricFamily> families = new ConcurrentLinkedQueue<>();

    /// The length of the last scrape, by which the next one sizes its buffer.
    private volatile int pageLength;

    public Metrics() {
        ProcessMetric.all().forEach(this::observe);
        counter(
                "leme_store_heap_allocated_bytes",
                "Bytes allocated on the heap, including those freed since.",
                () ->
                        ((com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean())
                                .getTotalThreadAllocatedBytes());
    }

    /// A gauge, whose value is read at each scrape.
    ///
    /// The registry takes `_total` for the suffix of a counter and removes it from gauges. Some of
    /// etcd's gauges have it, so those are written without the registry.
    public void gauge(String name, String help, DoubleSupplier value) {
        if (name.endsWith("_total")) {
            gauges(name, help, series -> series.put(Labels.NONE, value.getAsDouble()));
            return;
        }
        Gauge.builder(name, value::getAsDouble).description(help).register(registry);
    }

    /// A counter, whose value is read at each scrape.
    public void counter(String name, String help, LongSupplier value) {
        kept.add(value);
        FunctionCounter.builder(name, value, LongSupplier::getAsLong)
                .description(help)
                .register(registry);
    }

    /// As [#counter], but with the complete name, because some of etcd's counters do not end in
    /// `_total`.
    public void plainCounter(String name, String help, LongSupplier value) {
        counters(name, help, series -> series.put(Labels.NONE, value.getAsLong()));
    }

    /// Gauges with labels. At each scrape `series` puts their values into an empty map.
    public void gauges(String name, String help, Consumer<Map<Labels, Number>> series) {
        families.add(new MetricFamily.Values(name, help, "gauge", series));
    }

    /// As [#gauges], for counters. The name is complete.
    public void counters(String name, String help, Consumer<Map<Labels, Number>> series) {
        families.add(new MetricFamily.Values(name, help, "counter", series));
    }

    /// A histogram. The name is complete.
    public void histogram(String name, String help, Histogram values) {
        histograms(name, help, () -> Map.of(Labels.NONE, values));
    }

    /// Histograms with labels. The name is complete.
    public void histograms(
            String name, String help, Supplier<? extends Map<Labels, Histogram>> series) {
        families.add(new MetricFamily.Histograms(name, help, series));
    }

    /// A histogram of durations, which are recorded in nanoseconds and exported in seconds, with
    /// etcd's buckets: 1 ms, doubled 13 times. The name is registered without its suffix
    /// `_seconds`.
    public LongConsumer durations(String name, String help) {
        Duration[] buckets = new Duration[BUCKETS];
        for (int i = 0; i < BUCKETS; i++) {
            buckets[i] = Duration.ofMillis(1L << i);
        }
        Timer timer =
                Timer.builder(name)
                        .description(help)
                        .serviceLevelObjectives(buckets)
                        .register(registry);
        return nanos -> timer.record(nanos, TimeUnit.NANOSECONDS);
    }

    /// A constant text, as the label of a gauge whose value is 1.
    public void info(String name, String help, String label, String value) {
        Gauge.builder(name, () -> 1)
                .tags(Tags.of(label, value))
                .description(help)
                .register(registry);
    }

    /// @param type `unary`, `server_stream`, `client_stream` or `bidi_stream`
    public CallCounter calls(String type, String service, String method) {
        return new CallCounter(registry, type, service, method);
    }

    /// Records the duration of each call of an RPC, in nanoseconds, with the buckets of
    /// go-grpc-prometheus.
    public LongConsumer callTimes(String type, String service, String method) {
        Timer timer =
                Timer.builder("grpc_server_handling")
                        .description("Time of RPCs from their start on the server to their end.")
                        .tags("grpc_type", type, "grpc_service", service, "grpc_method", method)
                        .serviceLevelObjectives(CALL_BUCKETS)
                        .register(registry);
        return nanos -> timer.record(nanos, TimeUnit.NANOSECONDS);
    }

    /// All metrics in Prometheus' text format.
    public String scrape() {
        StringBuilder page =
                new StringBuilder(pageLength + pageLength / 16).append(registry.scrape());
        families.forEach(family -> family.writeTo(page));
        pageLength = page.length();
        return page.toString();
    }

    /// Adds `name`, `name_limit` and `name_refusals_total`.
    ///
    /// @param help describes what is used
    public void usage(String name, String help, Supplier<Usage> usage) {
        gauge(name, help, () -> usage.get().used());
        gauge(name + "_limit", "Limit of " + name + ".", () -> usage.get().limit());
        counter(
                name + "_refusals",
                "Refusals at the limit of " + name + ".",
                () -> usage.get().refusals());
    }

    /// etcd has a second name for each metric of file descriptors.
    private void observe(ProcessMetric metric) {
        DoubleSupplier value = metric.value();
        if (metric.isCounter()) {
            counters(
                    metric.name(), metric.help(), all -> all.put(Labels.NONE, value.getAsDouble()));
        } else {
            gauge(metric.name(), metric.help(), value);
        }
        switch (metric.name()) {
            case "process_open_fds" -> gauge("os_fd_used", metric.help(), value);
            case "process_max_fds" -> gauge("os_fd_limit", metric.help(), value);
            default -> {}
        }
    }

    /// A metric whose series are determined at each scrape: one for each peer, alarm or check that
    /// exists then. Also used for names that the metrics library would change.
    private sealed interface MetricFamily {
        void writeTo(StringBuilder page);

        private static void head(StringBuilder page, String name, String help, String type) {
            page.append("# HELP ").append(name).append(' ').append(help);
            page.append("\n# TYPE ").append(name).append(' ').append(type).append('\n');
        }

        private static void line(StringBuilder page, String name, Labels labels, double value) {
            labels.appendTo(page.append(name)).append(' ').append(value).append('\n');
        }

        /// @param type Prometheus' type: `counter` or `gauge`
        record Values(String name, String help, String type, Consumer<Map<Labels, Number>> series)
                implements MetricFamily {
            @Override
            public void writeTo(StringBuilder page) {
                head(page, name, help, type);
                Map<Labels, Number> values = new LinkedHashMap<>();
                series.accept(values);
                values.forEach((labels, value) -> line(page, name, labels, value.doubleValue()));
            }
        }

        record Histograms(
                String name, String help, Supplier<? extends Map<Labels, Histogram>> series)
                implements MetricFamily {
            @Override
            public void writeTo(StringBuilder page) {
                head(page, name, help, "histogram");
                series.get().forEach((labels, values) -> write(page, labels, values));
            }

            private void write(StringBuilder page, Labels labels, Histogram values) {
                long count = 0;
                for (int i = 0; i < values.buckets(); i++) {
                    count += values.count(i);
                    bucket(page, labels, Double.toString(values.bound(i)), count);
                }
                count += values.count(values.buckets());
                bucket(page, labels, "+Inf", count);
                line(page, name + "_sum", labels, values.sum());
                line(page, name + "_count", labels, (double) count);
            }

            private void bucket(StringBuilder page, Labels labels, String bound, long count) {
                line(page, name + "_bucket", labels.and("le", bound), (double) count);
            }
        }
    }
}
