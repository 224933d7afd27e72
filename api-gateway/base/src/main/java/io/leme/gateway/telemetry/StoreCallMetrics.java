package io.leme.gateway.telemetry;

import io.leme.machinery.meta.GroupResource;
import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.datapoints.DistributionDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Histogram;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The metrics `etcd_request*` of the gateway's calls of its stores. Thread-safe.
public final class StoreCallMetrics {
    private static final String[] LABELS = {"operation", "group", "resource"};

    private final LongSupplier nanoTime;
    private final Histogram durations;
    private final Counter calls;
    private final Counter failures;
    private final Map<Calls, CallTimes> times = new ConcurrentHashMap<>();

    private record Calls(GroupResource resource, boolean writes) {}

    /// At most one for each gateway.
    public StoreCallMetrics(RequestMetrics metrics) {
        this.nanoTime = metrics.nanoClock();
        MetricFamilies families = metrics.families();
        durations =
                families.histogram(
                        "etcd_request_duration_seconds",
                        "Duration of the calls of the store.",
                        RequestMetrics.boundsFrom(0),
                        LABELS);
        calls = families.counter("etcd_requests_total", "Calls of the store.", LABELS);
        failures =
                families.counter("etcd_request_errors_total", "Failed calls of the store.", LABELS);
    }

    /// Its series appear with the first call.
    public OfOperation of(String operation, GroupResource resource) {
        var kind = new Calls(resource, !operation.equals("get") && !operation.equals("list"));
        return new OfOperation(kind, operation, resource.group(), resource.resource());
    }

    /// The sum of the reads or of the writes for some resources, since the start.
    public CallTimes sum(Predicate<GroupResource> resources, boolean writes) {
        var sum = new CallTimes();
        times.forEach((kind, each) -> {
            if (kind.writes() == writes && resources.test(kind.resource())) {
                sum.add(each);
            }
        });
        return sum;
    }

    private record Series(
            CounterDataPoint count, DistributionDataPoint duration, CallTimes times) {}

    /// Counts and times one operation on one resource.
    public final class OfOperation {
        private final Calls kind;
        private final String[] labels;
        private volatile @Nullable Series series;

        private OfOperation(Calls kind, String... labels) {
            this.kind = kind;
            this.labels = labels;
        }

        public <T> T measure(Supplier<T> call) {
            long start = nanoTime.getAsLong();
            try {
                return call.get();
            } catch (RuntimeException e) {
                failures.labelValues(labels).inc();
                series().times().recordFailure();
                throw e;
            } finally {
                long nanos = nanoTime.getAsLong() - start;
                Series known = series();
                known.count().inc();
                known.duration().observe(MetricFamilies.seconds(nanos));
                known.times().record(nanos);
            }
        }

        private Series series() {
            Series known = series;
            if (known == null) {
                known =
                        new Series(
                                calls.labelValues(labels),
                                durations.labelValues(labels),
                                times.computeIfAbsent(kind, _ -> new CallTimes()));
                series = known;
            }
            return known;
        }
    }
}
