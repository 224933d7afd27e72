package io.leme.bench.compare;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.BackgroundLoad;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.WatchLoad;
import io.leme.testbed.report.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// A workload that resembles production: TLS, network delay between the members, requests to all
/// members in turn, and values that change like Kubernetes objects.
///
/// Each size of values has keys of its own, which [#prepare] creates, so that every write is an
/// update and every previous value has the size of the scenario.
final class ProductionWorkload implements Workload {
    /// Each takes an equal part of the warm-up. Most are closed loops, because a JVM compiles after
    /// a number of calls.
    private static final List<String> WARM_UP =
            List.of("closed:0:64:1000", "closed:0:8:3000", "read:0:3000:300", "open:0:1000:3000");

    /// An open loop updates a key every ten seconds, unless that takes too many keys.
    private static final int KEYS_PER_RATE = 10;

    private static final int KEYS_PER_REQUEST_IN_FLIGHT = 100;
    private static final int MAX_KEYS = 10_000;
    private static final int MAX_VALUES_BYTES = 100_000_000;
    private static final int FILLING_IN_FLIGHT = 64;

    private final Scenario scenario;
    private final LocalCluster cluster;
    private final Connections connections;
    private final Consumer<String> progress;
    private final KeyGenerator keys;
    private final Load updates;
    private final Workload requests;

    ProductionWorkload(
            Scenario scenario,
            LocalCluster cluster,
            Connections connections,
            Consumer<String> progress) {
        this.scenario = scenario;
        this.cluster = cluster;
        this.connections = connections;
        this.progress = progress;
        this.keys = keys(scenario);
        this.updates = WatchLoad.updates(connections, keys);
        boolean reads = scenario.kind() == ScenarioKind.READ;
        this.requests = new Workloads.Requests(reads ? Loads.get(connections, keys) : updates);
    }

    static KeyGenerator keys(Scenario scenario) {
        int factor =
                scenario.kind().hasRandomArrivals() ? KEYS_PER_RATE : KEYS_PER_REQUEST_IN_FLIGHT;
        int most = Math.min(MAX_KEYS, MAX_VALUES_BYTES / scenario.size());
        return KeyGenerator.ofObjects(
                "/registry/pods/%d-bytes/".formatted(scenario.size()),
                Math.min(most, factor * scenario.load()),
                scenario.size());
    }

    /// Warms a cluster up for all scenarios that share it.
    static void warmUp(ClusterUnderTest tested, Duration length)
            throws IOException, InterruptedException {
        if (length.isZero()) {
            return;
        }
        Phases part = new Phases(Duration.ZERO, length.dividedBy(WARM_UP.size()));
        ResourceMeter unread = new ResourceMeter(tested.cluster());
        for (Scenario scenario : Scenario.parseAll(WARM_UP)) {
            Workload workload = tested.preparedFor(scenario, text -> {}).workload();
            var _ = workload.run(scenario.pace(), part, unread);
        }
    }

    /// Creates each key, or reads its mod revision if it exists.
    @Override
    public void prepare() throws IOException, InterruptedException {
        cluster.setRoundTrip(Duration.ZERO);
        FixedCountRun.of(updates, keys.count(), FILLING_IN_FLIGHT).require("creating the keys");
    }

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws IOException, InterruptedException {
        cluster.setRoundTrip(Duration.ofMillis(scenario.roundTripMillis()));
        if (scenario.kind() == ScenarioKind.ROLLING_RESTART) {
            return restartInTurn(pace, phases, meter);
        }
        try (var watchers =
                WatchLoad.withPreviousValues(connections, keys, cluster.size(), phases)) {
            return withEvents(requests.run(pace, phases, meter), watchers.events());
        }
    }

    static RunResult withEvents(RunResult calls, Measurement events) {
        RunResult result = calls.withFailureOf(events);
        return events.operations() == 0
                ? result
                : result.with(Figure.EVENT_P50, events.latencyMillis(50))
                        .with(Figure.EVENT_P99, events.latencyMillis(99));
    }

    /// Writes in an open loop while each member is stopped with SIGTERM and started again. The next
    /// member follows one length of a measurement after the last one answers.
    private RunResult restartInTurn(Pace pace, Phases phases, ResourceMeter meter)
            throws IOException, InterruptedException {
        if (!(pace instanceof Pace.OpenLoop open)) {
            throw new IllegalArgumentException("a rolling restart needs an open loop, not " + pace);
        }
        try (BackgroundLoad load = BackgroundLoad.start(connections, updates, open)) {
            Thread.sleep(phases.warmUp());
            meter.start();
            long start = System.nanoTime();
            for (int member = 0; member < cluster.size(); member++) {
                cluster.stop(member);
                progress.accept("  stopped member %d of %d".formatted(member + 1, cluster.size()));
                cluster.restart(member);
                load.reconnect();
                Thread.sleep(phases.measure());
            }
            meter.stop();
            Duration gap = load.successes().longestGap(start, System.nanoTime());
            return result(load.stop(), gap);
        }
    }

    /// Counts no operations, because the CPU time of the processes that have ended is unknown.
    private static RunResult result(Measurement all, Duration longestGap) {
        return new RunResult(0, all, Figure.of(all))
                .with(Figure.LONGEST_GAP, longestGap.toNanos() / 1e6)
                .with(Figure.FAILED_PUTS, (double) all.failures());
    }
}
