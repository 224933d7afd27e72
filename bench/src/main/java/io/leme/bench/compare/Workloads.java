package io.leme.bench.compare;

import io.leme.bench.cluster.LocalCluster;
import io.leme.bench.load.Connections;
import io.leme.bench.load.KeyGenerator;
import io.leme.bench.load.Load;
import io.leme.bench.load.LoadDriver;
import io.leme.bench.load.Loads;
import io.leme.bench.load.Measurement;
import io.leme.bench.load.Pace;
import io.leme.bench.load.Phases;
import io.leme.bench.load.StoreFiller;
import io.leme.bench.load.TxnLoad;
import io.leme.bench.report.Figure;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/// Creates the workload of a scenario, and contains those that consist of one load.
final class Workloads {
    private static final String PREFIX = "bench/";
    private static final int PUT_KEYS = 100_000;
    private static final int GET_KEYS = 10_000;
    private static final int VALUE_BYTES = 256;
    private static final int COUNT_VALUE_BYTES = 64;
    private static final int FILLING_IN_FLIGHT = 16;

    private Workloads() {}

    /// @param connections lead to all members of the cluster
    /// @param progress receives messages about long steps
    static Workload of(
            Scenario scenario,
            LocalCluster cluster,
            Connections connections,
            Consumer<String> progress) {
        KeyGenerator keys = new KeyGenerator(PREFIX, PUT_KEYS, VALUE_BYTES);
        int size = scenario.size();
        return switch (scenario.kind()) {
            case OPEN, CLOSED, READ, ROLLING_RESTART ->
                    new ProductionWorkload(scenario, cluster, connections, progress);
            case PUT, PUT_OPEN -> new Requests(Loads.put(connections, keys));
            case TXN ->
                    new Requests(
                            TxnLoad.of(connections, keys, (sequence, _) -> keys.value(sequence)));
            case GET -> {
                KeyGenerator some = new KeyGenerator("get/", GET_KEYS, VALUE_BYTES);
                yield new ReadWorkload(connections, some, Loads.get(connections, some));
            }
            case RANGE ->
                    new FullRangeWorkload(
                            connections, size, FullRangeWorkload.ResponseForm.ONE_MESSAGE);
            case RANGE_STREAM ->
                    new FullRangeWorkload(connections, size, FullRangeWorkload.ResponseForm.STREAM);
            case COUNT -> {
                KeyGenerator all = new KeyGenerator("count/", size, COUNT_VALUE_BYTES);
                yield new ReadWorkload(connections, all, Loads.count(connections, all));
            }
            case KEEP_ALIVE -> new KeepAliveWorkload(connections, scenario.inFlight());
            case WATCH, WATCH_IN_TURN -> new WatchWorkloads.EventDelivery(connections, keys, size);
            case CATCH_UP -> WatchWorkloads.CatchUp.on(cluster, connections, keys, size);
            case STALLED_WATCH -> WatchWorkloads.StalledWatcher.on(cluster, connections, keys);
            case WATCHERS -> new WatchWorkloads.ManyWatchers(connections, size, VALUE_BYTES);
            case LARGE -> new LargeStoreWorkload(cluster, connections, size, progress);
            case FAILOVER ->
                    new LeaderChangeWorkload(
                            cluster, connections, keys, new LeaderKills(size, progress));
            case MOVE_LEADER ->
                    new LeaderChangeWorkload(
                            cluster, connections, keys, new LeaderTransfers(size, progress));
            case START -> new StartupWorkload(cluster);
            case COLD -> new ColdPutWorkload(cluster, Loads.put(connections, keys));
        };
    }

    /// Puts every key once.
    static void fill(Connections connections, KeyGenerator keys) throws InterruptedException {
        int requests = (keys.count() + Loads.PUTS_PER_TXN - 1) / Loads.PUTS_PER_TXN;
        new StoreFiller(Loads.fill(connections, keys), requests, FILLING_IN_FLIGHT).run();
    }

    /// One load. Each run continues after the keys of the previous one, so that it does not repeat
    /// them.
    record Requests(Load load, AtomicLong sequence) implements Workload {
        private static final long SEQUENCE_STEP = 1L << 32;

        Requests(Load load) {
            this(load, new AtomicLong());
        }

        @Override
        public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
                throws InterruptedException {
            long first = sequence.getAndAdd(SEQUENCE_STEP);
            return RunResult.of(
                    new LoadDriver(load, pace, phases, first).run(meter::start, meter::stop));
        }
    }

    /// A load that reads keys, which [#prepare] puts.
    private record ReadWorkload(Connections connections, KeyGenerator keys, Load load)
            implements Workload {
        @Override
        public void prepare() throws InterruptedException {
            fill(connections, keys);
        }

        @Override
        public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
                throws InterruptedException {
            return RunResult.of(new LoadDriver(load, pace, phases).run(meter::start, meter::stop));
        }
    }

    /// Workload without requests: reports how long the cluster took to start, and measures its CPU
    /// usage when idle.
    record StartupWorkload(LocalCluster cluster) implements Workload {
        @Override
        public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
                throws InterruptedException {
            Thread.sleep(phases.warmUp());
            meter.start();
            Thread.sleep(phases.measure());
            meter.stop();
            Duration ready = cluster.readyAfter();
            Histogram histogram = new Histogram(3);
            histogram.recordValue(ready.toNanos());
            Measurement once =
                    new Measurement(1, ready.toNanos() / 1e9, histogram, 0, Optional.empty());
            return new RunResult(0, once, Map.of())
                    .with(Figure.READY, ready.toNanos() / 1e6)
                    .with(Figure.IDLE_CPU, meter.cpuPercent());
        }
    }
}
