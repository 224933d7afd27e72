package io.leme.store.ratis;

import io.leme.store.base.Ticker;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.server.metrics.SegmentedRaftLogMetrics;
import org.apache.ratis.util.TimeDuration;

/// Ratis' metrics. Of its dozens of timers for each entry only the one for syncs of the log is
/// kept; the others are replaced by ones that cost nothing.
///
/// Public, with a constructor without parameters, because Ratis loads it with `ServiceLoader`, once
/// for the process.
public final class RatisMetrics extends MetricRegistries {

    private static final Timekeeper NO_TIMER = () -> () -> 0;

    private final Map<MetricRegistryInfo, Registry> registries = new ConcurrentHashMap<>();
    private final Map<String, Timekeeper> syncs = new ConcurrentHashMap<>();

    /// The instance that Ratis uses.
    static RatisMetrics ofThisProcess() {
        if (MetricRegistries.global() instanceof RatisMetrics ours) {
            return ours;
        }
        throw new IllegalStateException("another metrics library of Ratis is on the class path");
    }

    /// Passes the nanoseconds of each sync to `recorders`. Called before the log is opened.
    ///
    /// @param member Ratis' name of the member
    void measureSyncs(String member, Ticker ticker, List<LongConsumer> recorders) {
        syncs.put(
                member,
                () -> {
                    long startedNanos = ticker.nanos();
                    return () -> {
                        long nanosTaken = ticker.nanos() - startedNanos;
                        recorders.forEach(recorder -> recorder.accept(nanosTaken));
                        return nanosTaken;
                    };
                });
    }

    void closed(String member) {
        syncs.remove(member);
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        return registries.computeIfAbsent(info, Registry::new);
    }

    @Override
    public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
        return Optional.ofNullable(registries.get(info));
    }

    @Override
    public boolean remove(MetricRegistryInfo info) {
        return registries.remove(info) != null;
    }

    @Override
    public void clear() {
        registries.clear();
    }

    @Override
    public Set<MetricRegistryInfo> getMetricRegistryInfos() {
        return Set.copyOf(registries.keySet());
    }

    @Override
    public Collection<RatisMetricRegistry> getMetricRegistries() {
        return List.copyOf(registries.values());
    }

    @Override
    public void addReporterRegistration(
            Consumer<RatisMetricRegistry> start, Consumer<RatisMetricRegistry> stop) {
        // Our own metrics are exported elsewhere.
    }

    @Override
    public void enableJmxReporter() {
        // Our own metrics are exported elsewhere.
    }

    @Override
    public void enableConsoleReporter(TimeDuration rate) {
        // Our own metrics are exported elsewhere.
    }

    private final class Registry implements RatisMetricRegistry {
        private final MetricRegistryInfo info;

        private Registry(MetricRegistryInfo info) {
            this.info = info;
        }

        @Override
        public Timekeeper timer(String name) {
            return name.equals(SegmentedRaftLogMetrics.RAFT_LOG_SYNC_TIME)
                    ? syncs.getOrDefault(info.getPrefix(), NO_TIMER)
                    : NO_TIMER;
        }

        @Override
        public LongCounter counter(String name) {
            return new Count(new AtomicLong());
        }

        @Override
        public boolean remove(String name) {
            return false;
        }

        @Override
        public <T> void gauge(String name, Supplier<Supplier<T>> gauge) {
            // Gauges are not exported.
        }

        @Override
        public MetricRegistryInfo getMetricRegistryInfo() {
            return info;
        }
    }

    private record Count(AtomicLong value) implements LongCounter {
        @Override
        public void inc(long n) {
            value.addAndGet(n);
        }

        @Override
        public void dec(long n) {
            value.addAndGet(-n);
        }

        @Override
        public long getCount() {
            return value.get();
        }
    }
}
