package io.leme.bench.compare;

import io.leme.bench.cluster.LocalCluster;
import io.leme.bench.load.CatchUpLoad;
import io.leme.bench.load.Connections;
import io.leme.bench.load.KeyGenerator;
import io.leme.bench.load.ManyWatchersLoad;
import io.leme.bench.load.Measurement;
import io.leme.bench.load.Pace;
import io.leme.bench.load.Phases;
import io.leme.bench.load.StalledWatchLoad;
import io.leme.bench.load.WatchLoad;
import io.leme.bench.report.Figure;

/// Workloads with watchers.
final class WatchWorkloads {
    private static final double KIBIBYTE = 1024;

    private WatchWorkloads() {}

    private static double percentKept(Measurement with, Measurement alone) {
        return 100 * with.perSecond() / alone.perSecond();
    }

    record EventDelivery(Connections connections, KeyGenerator keys, int watchers)
            implements Workload {
        @Override
        public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
                throws InterruptedException {
            return RunResult.of(
                    new WatchLoad(connections, keys, watchers)
                            .run(pace, phases, meter::start, meter::stop));
        }
    }

    /// Latencies are those of the puts that run at the same time.
    record CatchUp(Connections watchConnections, CatchUpLoad load) implements Workload {
        static CatchUp on(
                LocalCluster cluster,
                Connections connections,
                KeyGenerator keys,
                int revisionsBack) {
            Connections watchConnections = Connections.open(cluster.target(), 1);
            return new CatchUp(
                    watchConnections,
                    new CatchUpLoad(connections, watchConnections, keys, revisionsBack));
        }

        @Override
        public void prepare() throws InterruptedException {
            load.fill();
        }

        @Override
        public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
                throws InterruptedException {
            CatchUpLoad.Result result = load.run(pace, phases, meter::start, meter::stop);
            return RunResult.of(result.puts())
                    .countedAs(result.events())
                    .with(Figure.PUT_RATE, result.puts().perSecond())
                    .with(Figure.KEPT, percentKept(result.puts(), result.putsAlone()));
        }

        @Override
        public void close() {
            watchConnections.close();
        }
    }

    record StalledWatcher(Connections watchConnections, StalledWatchLoad load) implements Workload {
        static StalledWatcher on(LocalCluster cluster, Connections connections, KeyGenerator keys) {
            Connections watchConnections = Connections.open(cluster.target(), 1);
            return new StalledWatcher(
                    watchConnections, new StalledWatchLoad(connections, watchConnections, keys));
        }

        @Override
        public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
                throws InterruptedException {
            StalledWatchLoad.Result result = load.run(pace, phases, meter::start, meter::stop);
            return RunResult.of(result.puts())
                    .with(Figure.KEPT, percentKept(result.puts(), result.putsAlone()))
                    .with(Figure.READ_AFTER, result.events() / result.readSeconds())
                    .with(Figure.MEMORY_GROWTH, meter.residentGrowthMebibytes());
        }

        @Override
        public void close() {
            watchConnections.close();
        }
    }

    record ManyWatchers(Connections connections, int watchers, int valueBytes) implements Workload {
        @Override
        public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
                throws InterruptedException {
            ManyWatchersLoad.Result result =
                    new ManyWatchersLoad(connections, watchers, valueBytes)
                            .run(pace, phases, meter::residentBytes, meter::start, meter::stop);
            return RunResult.of(result.puts())
                    .with(Figure.CREATED, result.createSeconds())
                    .with(Figure.WATCHER_MEMORY, result.bytesEach() / KIBIBYTE)
                    .with(Figure.KEPT, percentKept(result.puts(), result.putsWithFew()));
        }
    }
}
