package io.leme.testbed.cluster;

import io.leme.testbed.load.Meter;
import io.leme.testbed.report.Figure;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/// Measures the CPU time of the servers under load, of idle servers and of this process, between
/// [#start] and [#stop]. It is read after the load has ended.
public final class ResourceMeter implements Meter {
    private static final double MEBIBYTE = 1 << 20;

    private final ProcessGroup servers;
    private final List<? extends ProcessGroup> others;
    private final Map<LongSupplier, Long> growths = new ConcurrentHashMap<>();
    private volatile Reading started = new Reading(0, 0, 0, 0, 0);
    private volatile Reading stopped = started;

    private record Reading(
            long nanos, double server, double others, double driver, long residentBytes) {}

    public ResourceMeter(ProcessGroup servers) {
        this(servers, List.of());
    }

    public ResourceMeter(ProcessGroup servers, List<? extends ProcessGroup> others) {
        this.servers = servers;
        this.others = others;
    }

    /// Measures a counter too. Called before [#start]; the result is its growth until [#stop].
    public LongSupplier growthOf(LongSupplier counter) {
        growths.put(counter, 0L);
        return () -> growths.getOrDefault(counter, 0L);
    }

    @Override
    public void start() {
        growths.replaceAll((counter, _) -> -counter.getAsLong());
        started = read();
    }

    @Override
    public void stop() {
        growths.replaceAll((counter, growth) -> growth + counter.getAsLong());
        stopped = read();
    }

    /// Of the largest process, at the end.
    public double residentMebibytes() {
        return stopped.residentBytes / MEBIBYTE;
    }

    public double residentGrowthMebibytes() {
        return (stopped.residentBytes - started.residentBytes) / MEBIBYTE;
    }

    public double seconds() {
        return (stopped.nanos - started.nanos) / 1e9;
    }

    /// Never negative, although the time of a server that exits is lost.
    public double cpuSeconds() {
        return Math.max(0, stopped.server - started.server);
    }

    public double driverSeconds() {
        return stopped.driver - started.driver;
    }

    /// @param operations the number by which the CPU time is divided
    public Map<Figure, Double> figures(long operations) {
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        if (!others.isEmpty()) {
            figures.put(Figure.OTHERS_CPU, 100 * (stopped.others - started.others) / seconds());
        }
        if (operations > 0) {
            figures.put(Figure.DRIVER_CPU, driverSeconds() * 1e6 / operations);
            if (!servers.processIds().isEmpty()) {
                figures.put(Figure.CPU, cpuSeconds() * 1e6 / operations);
            }
        }
        return figures;
    }

    private Reading read() {
        return new Reading(
                System.nanoTime(),
                servers.cpuSeconds(),
                others.stream().mapToDouble(ProcessGroup::cpuSeconds).sum(),
                ProcessGroup.DRIVER.cpuSeconds(),
                servers.largestResidentBytes());
    }
}
