package io.leme.gateway.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.search.Search;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// The metrics `apiserver_flowcontrol_*`, with the names and labels of kube-apiserver. The series
/// of a flow schema appear with its first request, and disappear with the schema. Thread-safe.
public final class FlowMetrics {
    private static final String PREFIX = "apiserver_flowcontrol_";
    private static final String LEVEL = "priority_level";

    private final LongSupplier nanoTime;
    private final MeterRegistry registry;
    private final Map<Tags, OfSchema> schemas = new ConcurrentHashMap<>();
    private final Map<String, MultiGauge> limits = new ConcurrentHashMap<>();

    FlowMetrics(MeterRegistry registry, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.registry = registry;
    }

    /// The time by which callers measure what they record.
    public long nanoTime() {
        return nanoTime.getAsLong();
    }

    /// The limits of a priority level, in seats.
    public record OfLevel(String name, int nominal, int lower, int upper, IntSupplier current) {}

    /// The same object for the same names, for as long as it is published.
    public OfSchema ofSchema(String schema, String level) {
        return schemas.computeIfAbsent(Tags.of("flow_schema", schema, LEVEL, level), OfSchema::new);
    }

    /// Shows these schemas and levels, and removes all others.
    public void publish(List<OfSchema> current, List<OfLevel> levels) {
        Set<OfSchema> gone = new HashSet<>(schemas.values());
        current.forEach(gone::remove);
        for (OfSchema each : gone) {
            schemas.remove(each.tags);
            Search.in(registry).tags(each.tags).meters().forEach(registry::remove);
        }
        publishLimit("nominal_limit_seats", levels, OfLevel::nominal);
        publishLimit("lower_limit_seats", levels, OfLevel::lower);
        publishLimit("upper_limit_seats", levels, OfLevel::upper);
        publishLimit("current_limit_seats", levels, level -> level.current().getAsInt());
    }

    private void publishLimit(String name, List<OfLevel> levels, ToIntFunction<OfLevel> seats) {
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        for (OfLevel level : levels) {
            rows.add(MultiGauge.Row.of(Tags.of(LEVEL, level.name()), level, seats::applyAsInt));
        }
        limits.computeIfAbsent(name, _ -> MultiGauge.builder(PREFIX + name).register(registry))
                .register(rows, true);
    }

    private record Meters(Counter dispatched, Timer waiting, Timer execution) {}

    /// Counts and times the requests of one flow schema.
    public final class OfSchema {
        private final Tags tags;
        private final AtomicInteger queued = new AtomicInteger();
        private final AtomicInteger executing = new AtomicInteger();
        private volatile @Nullable Meters meters;

        private OfSchema(Tags tags) {
            this.tags = tags;
        }

        public void countQueued(int change) {
            var _ = meters();
            queued.addAndGet(change);
        }

        /// A request has got its seat.
        public void begin(long waitedNanos) {
            Meters own = meters();
            own.dispatched().increment();
            own.waiting().record(waitedNanos, TimeUnit.NANOSECONDS);
            executing.incrementAndGet();
        }

        public void end(long executedNanos) {
            executing.decrementAndGet();
            meters().execution().record(executedNanos, TimeUnit.NANOSECONDS);
        }

        public void reject(String reason, long waitedNanos) {
            registry.counter(PREFIX + "rejected_requests", tags.and("reason", reason)).increment();
            timer("request_wait_duration", "execute", "false")
                    .record(waitedNanos, TimeUnit.NANOSECONDS);
        }

        private Meters meters() {
            Meters known = meters;
            return known == null ? register() : known;
        }

        private synchronized Meters register() {
            Meters known = meters;
            if (known == null) {
                gauge("current_inqueue_requests", queued);
                gauge("current_executing_requests", executing);
                gauge("current_executing_seats", executing);
                known =
                        new Meters(
                                registry.counter(PREFIX + "dispatched_requests", tags),
                                timer("request_wait_duration", "execute", "true"),
                                timer("request_execution", "type", "regular"));
                meters = known;
            }
            return known;
        }

        private void gauge(String name, AtomicInteger value) {
            Gauge.builder(PREFIX + name, value::get).tags(tags).register(registry);
        }

        private Timer timer(String name, String label, String value) {
            return RequestMetrics.histogram(PREFIX + name, tags.and(label, value), registry);
        }
    }
}
