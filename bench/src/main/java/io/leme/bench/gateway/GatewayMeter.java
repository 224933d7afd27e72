package io.leme.bench.gateway;

import io.leme.bench.cluster.ProcessUsage;
import io.leme.bench.load.Measurement;
import io.leme.bench.report.Figure;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/// Measures CPU time and memory of the servers and CPU time of this process, between [#start] and
/// [#stop]. Without the ids of the servers' processes, it measures this process only.
///
/// Read by one thread, after the load that called both methods has ended.
public final class GatewayMeter {
    private static final double MEBIBYTE = 1 << 20;

    private final List<Long> serverIds;
    private volatile Reading started = new Reading(0, 0);
    private volatile Reading stopped = new Reading(0, 0);

    private record Reading(double servers, double driver) {}

    public GatewayMeter(ApiServer server) {
        this.serverIds = server.processIds();
    }

    public void start() {
        started = read();
    }

    public void stop() {
        stopped = read();
    }

    /// Rate and latencies of a measurement, and the CPU time of one operation.
    public Map<Figure, Double> figures(Measurement measurement) {
        return figures(measurement, measurement.operations());
    }

    /// @param operations all between [#start] and [#stop], which the CPU time is divided by
    public Map<Figure, Double> figures(Measurement measurement, long operations) {
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        figures.put(Figure.RATE, measurement.perSecond());
        figures.put(Figure.P50, measurement.latencyMillis(50));
        figures.put(Figure.P99, measurement.latencyMillis(99));
        figures.put(Figure.P999, measurement.latencyMillis(99.9));

        if (operations > 0) {
            figures.put(Figure.DRIVER_CPU, (stopped.driver - started.driver) * 1e6 / operations);
            if (!serverIds.isEmpty()) {
                double servers = stopped.servers - started.servers;
                figures.put(Figure.CPU, servers * 1e6 / operations);
            }
        }
        if (!serverIds.isEmpty()) {
            figures.put(Figure.GATEWAY_MEMORY, residentMebibytes(serverIds.getFirst()));
            figures.put(
                    Figure.TOTAL_MEMORY,
                    serverIds.stream().mapToDouble(GatewayMeter::residentMebibytes).sum());
        }
        return figures;
    }

    /// Memory of the API server and of its store; that of the largest member, if there are several.
    Map<Figure, Double> memory() {
        Map<Figure, Double> figures = new EnumMap<>(Figure.class);
        serverIds.stream()
                .limit(1)
                .forEach(id -> figures.put(Figure.GATEWAY_MEMORY, residentMebibytes(id)));
        serverIds.stream()
                .skip(1)
                .map(GatewayMeter::residentMebibytes)
                .max(Double::compare)
                .ifPresent(largest -> figures.put(Figure.STORE_MEMORY, largest));
        return figures;
    }

    private static double residentMebibytes(long id) {
        return ProcessUsage.of(id).residentBytes() / MEBIBYTE;
    }

    private Reading read() {
        return new Reading(ProcessUsage.cpuSeconds(serverIds), ProcessUsage.own().cpuSeconds());
    }
}
