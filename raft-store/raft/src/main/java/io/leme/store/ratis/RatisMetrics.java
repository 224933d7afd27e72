package io.leme.store.ratis;

import io.leme.store.base.Ticker;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.util.TimeDuration;

/// Ratis' metrics. Of its dozens of timers for each entry only the one for syncs of the log is
/// kept; the others are replaced by ones that cost nothing. The timers of the tasks that change the
/// files of the log call [DirectorySync], because nothing else runs between two such tasks.
///
/// Public, with a constructor without parameters, because Ratis loads it with `ServiceLoader`, once
/// for the process.
public final class RatisMetrics extends MetricRegistries {
    private static final String SYNC = "syncTime";
    private static final String START_SEGMENT = "startlogsegmentExecutionTime";
    private static final String FINISH_SEGMENT = "finalizelogsegmentExecutionTime";
    private static final String PURGE = "purgelogExecutionTime";
    private static final String TRUNCATE = "truncatelogExecutionTime";
    private static final String WRITE = "writelogExecutionTime";

    /// The timers that patches rely on, which [RatisNames] checks.
    static final Set<String> USED_TIMERS =
            Set.of(SYNC, START_SEGMENT, FINISH_SEGMENT, PURGE, TRUNCATE, WRITE);

    private static final Timekeeper NO_TIMER = () -> () -> 0;

    private final Map<MetricRegistryInfo, Registry> registries = new ConcurrentHashMap<>();
    private final Map<String, SyncTimes> syncs = new ConcurrentHashMap<>();

    /// Of the latest start of each member.
    private final Map<String, DirectorySync> directories = new ConcurrentHashMap<>();

    private final Map<String, Runnable> beforeWrites = new ConcurrentHashMap<>();

    private final Map<String, Set<String>> probes = new ConcurrentHashMap<>();

    /// The instance that Ratis uses.
    static RatisMetrics ofThisProcess() {
        if (MetricRegistries.global() instanceof RatisMetrics ours) {
            return ours;
        }
        throw new IllegalStateException("another metrics library of Ratis is on the class path");
    }

    /// @param member Ratis' name of the member
    SyncTimes syncs(String member) {
        return Objects.requireNonNull(syncs.get(member));
    }

    /// Called before the log of `member` is opened. Drops the recorders of its earlier start.
    void measureSyncs(String member, Ticker ticker) {
        syncs.put(member, new SyncTimes(ticker));
    }

    /// Called before the log of `member` is opened.
    void syncDirectory(String member, DirectorySync directory) {
        directories.put(member, directory);
    }

    /// Runs `step` before each entry is written. Called before the log of `member` is opened.
    void beforeWrite(String member, Runnable step) {
        beforeWrites.put(member, step);
    }

    /// Called when the log of `member` is closed, so that its buffers can be collected.
    void closed(String member) {
        beforeWrites.remove(member);
    }

    /// The names of the timers that Ratis asks for on behalf of `member` during `use`.
    synchronized Set<String> timersAskedFor(String member, Runnable use) {
        Set<String> asked = new HashSet<>();
        probes.put(member, asked);
        try {
            use.run();
        } finally {
            probes.remove(member);
        }
        return asked;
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
            Set<String> asked = probes.get(info.getPrefix());
            if (asked != null) {
                asked.add(name);
            }
            return directories.containsKey(info.getPrefix()) ? timerOfMember(name) : NO_TIMER;
        }

        private Timekeeper timerOfMember(String name) {
            return switch (name) {
                case SYNC -> Objects.requireNonNullElse(syncs.get(info.getPrefix()), NO_TIMER);
                case PURGE -> () -> atEnd(directory().purging());
                case START_SEGMENT, FINISH_SEGMENT -> () -> atEnd(directory()::segmentsChanged);
                case TRUNCATE ->
                        () -> {
                            DirectorySync directory = directory();
                            directory.beforeTruncation();
                            return atEnd(directory::afterTruncation);
                        };
                case WRITE -> {
                    Runnable step = beforeWrites.getOrDefault(info.getPrefix(), () -> {});
                    yield () -> {
                        step.run();
                        return NO_TIMER.time();
                    };
                }
                default -> NO_TIMER;
            };
        }

        private DirectorySync directory() {
            return Objects.requireNonNull(directories.get(info.getPrefix()));
        }

        private static Timekeeper.Context atEnd(Runnable step) {
            return () -> {
                step.run();
                return 0;
            };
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
