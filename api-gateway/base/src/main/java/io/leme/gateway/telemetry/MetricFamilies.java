package io.leme.gateway.telemetry;

import io.leme.common.process.ProcessMetric;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.Info;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;

/// Registers metrics with the client of Prometheus itself. Unlike Micrometer, it keeps their names
/// as they are, takes any bounds for buckets, and reads no clock when it records.
record MetricFamilies(PrometheusRegistry registry) {
    static double[] exponential(double first, double factor, int count) {
        return DoubleStream.iterate(first, bound -> bound * factor).limit(count).toArray();
    }

    static double seconds(long nanos) {
        return nanos / 1e9;
    }

    Counter counter(String name, String help, String... labels) {
        return Counter.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .register(registry);
    }

    Gauge gauge(String name, String help, String... labels) {
        return Gauge.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .withoutExemplars()
                .register(registry);
    }

    /// A gauge whose series are reported at each scrape.
    void observeValues(
            String name,
            String help,
            Consumer<GaugeWithCallback.Callback> report,
            String... labels) {
        GaugeWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .callback(report)
                .register(registry);
    }

    /// A counter whose series are reported at each scrape.
    void observeCounts(
            String name,
            String help,
            Consumer<CounterWithCallback.Callback> report,
            String... labels) {
        CounterWithCallback.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .callback(report)
                .register(registry);
    }

    Info info(String name, String help, String... labels) {
        return Info.builder().name(name).help(help).labelNames(labels).register(registry);
    }

    Histogram histogram(String name, String help, double[] bounds, String... labels) {
        return Histogram.builder()
                .name(name)
                .help(help)
                .labelNames(labels)
                .classicOnly()
                .classicUpperBounds(bounds)
                .withoutExemplars()
                .register(registry);
    }

    void observe(ProcessMetric metric) {
        DoubleSupplier value = metric.value();
        if (metric.isCounter()) {
            observeCounts(metric.name(), metric.help(), series -> series.call(value.getAsDouble()));
        } else {
            observeValues(metric.name(), metric.help(), series -> series.call(value.getAsDouble()));
        }
    }
}
