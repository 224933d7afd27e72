package io.leme.bench.compare;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.BackgroundLoad;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.WatchLoad;
import io.leme.testbed.report.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/// A quiet client that updates, gets and watches keys, beside a [Neighbour] with its own connection
/// to each member. The latencies include requests that end after the measurement, because those are
/// the slowest.
final class NeighbourWorkload implements Workload {
    private static final Phases ENDLESS = new Phases(Duration.ZERO, Duration.ofDays(1));
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(20);

    private final Neighbour neighbour;
    private final LocalCluster cluster;
    private final Connections connections;
    private final KeyGenerator keys;
    private final Load updates;
    private GrpcLoad.@Nullable Caller job;

    NeighbourWorkload(Scenario scenario, LocalCluster cluster, Connections connections) {
        this.neighbour = scenario.neighbour();
        this.cluster = cluster;
        this.connections = connections;
        this.keys = ProductionWorkload.keys(scenario);
        this.updates = WatchLoad.updates(connections, keys);
    }

    @Override
    public void prepare() throws InterruptedException {
        cluster.setRoundTrip(Duration.ZERO);
        FixedCountRun.of(updates, keys.count(), connections.size()).require("creating the keys");
        job = neighbour.prepare(connections);
        new IdleWait(List.of(cluster), IDLE_TIMEOUT).await();
    }

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws IOException, InterruptedException {
        try (var watchers =
                        WatchLoad.withPreviousValues(connections, keys, cluster.size(), ENDLESS);
                var own = Connections.open(cluster.target(), cluster.size());
                var threads = Executors.newSingleThreadExecutor()) {
            var quiet = threads.submit(() -> runQuiet((Pace.OpenLoop) pace, phases, meter));
            try {
                if (neighbour == Neighbour.NOBODY) {
                    return ProductionWorkload.withEvents(quiet.get(), watchers.events());
                }
                var load = new GrpcLoad(own, Objects.requireNonNull(job));
                var callers = new Pace.ClosedLoop(neighbour.callers, true);
                Measurement heavy = new LoadDriver(load, callers, phases).run();
                return ProductionWorkload.withEvents(quiet.get(), watchers.events())
                        .with(Figure.NEIGHBOUR_RATE, heavy.perSecond())
                        .with(Figure.NEIGHBOUR_FAILURES, (double) heavy.failures());
            } catch (ExecutionException e) {
                throw new IOException("the quiet client failed: " + e.getCause(), e);
            } finally {
                quiet.cancel(true);
            }
        }
    }

    /// Counts no operations, because most of the CPU time is the neighbour's.
    private RunResult runQuiet(Pace.OpenLoop pace, Phases phases, ResourceMeter meter)
            throws InterruptedException {
        Thread.sleep(phases.warmUp());
        meter.start();
        var writing = BackgroundLoad.start(connections, updates, pace);
        var reading = BackgroundLoad.start(connections, Loads.get(connections, keys), pace);
        try (writing;
                reading) {
            Thread.sleep(phases.measure());
        }
        meter.stop();
        Measurement writes = writing.stop();
        Measurement reads = reading.stop();
        return new RunResult(0, writes, Map.of())
                .withFailureOf(reads)
                .with(Figure.P50, writes.latencyMillis(50))
                .with(Figure.P99, writes.latencyMillis(99))
                .with(Figure.GET_P99, reads.latencyMillis(99));
    }
}
