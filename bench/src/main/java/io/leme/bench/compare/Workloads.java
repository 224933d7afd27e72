package io.leme.bench.compare;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.SuccessRates;
import io.leme.testbed.load.TxnLoad;
import io.leme.testbed.load.WatchLoad;
import io.leme.testbed.report.Figure;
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
            case BESIDE -> new NeighbourWorkload(scenario, cluster, connections);
            case PUT, PUT_OPEN -> new Requests(Loads.put(connections, keys));
            case REST_PUT -> new RestPutWorkload(cluster, connections.size(), keys);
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
            case WATCH, WATCH_IN_TURN ->
                    (pace, phases, meter) ->
                            RunResult.of(
                                    WatchLoad.measure(
                                            connections, keys, size, pace, phases, meter));
            case CATCH_UP ->
                    new CatchUpWorkload(
                            connections, Connections.open(cluster.target(), 1), keys, size);
            case STALLED_WATCH ->
                    new StalledWatchWorkload(
                            connections, Connections.open(cluster.target(), 1), keys);
            case WATCHERS -> new ManyWatchersWorkload(cluster, connections, size, VALUE_BYTES);
            case LARGE -> new LargeStoreWorkload(cluster, connections, size, progress);
            case FAILOVER, MOVE_LEADER ->
                    new LeaderChangeWorkload(scenario, cluster, connections, keys, progress);
            case START -> new StartupWorkload(cluster);
            case COLD -> new ColdPutWorkload(cluster, Loads.put(connections, keys));
        };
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
            return RunResult.of(new LoadDriver(load, pace, phases, first).run(meter));
        }
    }

    /// A load that reads keys, which [#prepare] puts.
    private record ReadWorkload(Connections connections, KeyGenerator keys, Load load)
            implements Workload {
        @Override
        public void prepare() throws InterruptedException {
            Loads.putAll(connections, keys);
        }

        @Override
        public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
                throws InterruptedException {
            return RunResult.of(new LoadDriver(load, pace, phases).run(meter));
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
                    .with(Figure.IDLE_CPU, 100 * meter.cpuSeconds() / meter.seconds());
        }
    }

    /// Workload of puts to processes that have just started. It reports the rates in the first,
    /// third and last sixth of the time, because a JVM compiles meanwhile.
    record ColdPutWorkload(LocalCluster cluster, Load puts) implements Workload {
        /// Begins when every member answers, without a warm-up. A sixth of it is 10 s.
        static final Phases FIRST_MINUTE = new Phases(Duration.ZERO, Duration.ofMinutes(1));

        private static final int SLICES = 6;

        @Override
        public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
                throws InterruptedException {
            long start = System.nanoTime() + phases.warmUp().toNanos();
            var rates = new SuccessRates(start, phases.measure(), SLICES);
            Measurement measurement = new LoadDriver(rates.counting(puts), pace, phases).run(meter);
            return RunResult.of(measurement)
                    .with(Figure.FIRST_RATE, rates.perSecond(0))
                    .with(Figure.THIRD_RATE, rates.perSecond(2))
                    .with(Figure.LAST_RATE, rates.perSecond(SLICES - 1))
                    .with(Figure.READY, cluster.readyAfter().toNanos() / 1e6)
                    .with(Figure.READY_CPU, cluster.cpuSecondsUntilReady())
                    .with(Figure.LOAD_CPU, meter.cpuSeconds());
        }
    }
}
