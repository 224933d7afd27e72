package io.leme.bench.compare;

import io.leme.bench.cluster.LocalCluster;
import io.leme.bench.load.Connections;
import io.leme.bench.load.KeyGenerator;
import io.leme.bench.load.Load;
import io.leme.bench.load.Loads;
import io.leme.bench.load.Measurement;
import io.leme.bench.load.Pace;
import io.leme.bench.load.Phases;
import io.leme.bench.load.StoreFiller;
import io.leme.bench.load.WatchedUpdates;
import io.leme.bench.report.Figure;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// Workload under the conditions of production: TLS, a round trip between the members, which are
/// called in turn, and values that are edited as the objects of Kubernetes are.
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
        this.updates = WatchedUpdates.updates(connections, keys);
        boolean reads = scenario.kind() == ScenarioKind.READ;
        this.requests = new Workloads.Requests(reads ? Loads.get(connections, keys) : updates);
    }

    private static KeyGenerator keys(Scenario scenario) {
        int factor =
                scenario.kind().hasRandomArrivals() ? KEYS_PER_RATE : KEYS_PER_REQUEST_IN_FLIGHT;
        int most = Math.min(MAX_KEYS, MAX_VALUES_BYTES / scenario.size());
        return KeyGenerator.ofObjects(
                "/registry/pods/%d-bytes/".formatted(scenario.size()),
                Math.min(most, factor * scenario.load()),
                scenario.size());
    }

    /// Warms a cluster up for all scenarios that share it.
    static void warmUp(ClusterUnderTest tested, Duration length) throws InterruptedException {
        if (length.isZero()) {
            return;
        }
        Phases part = new Phases(Duration.ZERO, length.dividedBy(WARM_UP.size()));
        ResourceMeter unread = new ResourceMeter(tested.cluster(), List.of());
        for (Scenario scenario : Scenario.parseAll(WARM_UP)) {
            Workload workload = tested.preparedFor(scenario, text -> {}).workload();
            var _ = workload.run(scenario.pace(), part, unread);
        }
    }

    /// Creates each key, or reads its mod revision if it exists.
    @Override
    public void prepare() throws InterruptedException {
        cluster.setRoundTrip(Duration.ZERO);
        new StoreFiller(updates, keys.count(), FILLING_IN_FLIGHT).run();
    }

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws InterruptedException {
        cluster.setRoundTrip(Duration.ofMillis(scenario.roundTripMillis()));
        if (scenario.kind() == ScenarioKind.ROLLING_RESTART) {
            return new RollingRestart(cluster, connections, updates, progress)
                    .run(pace, phases, meter);
        }
        try (WatchedUpdates watchers =
                WatchedUpdates.watch(connections, keys, cluster.size(), phases)) {
            return withEvents(requests.run(pace, phases, meter).measurement(), watchers.events());
        }
    }

    private static RunResult withEvents(Measurement calls, Measurement events) {
        RunResult result =
                RunResult.of(events.firstFailure().map(calls::withFailure).orElse(calls));
        return events.operations() == 0
                ? result
                : result.with(Figure.EVENT_P50, events.latencyMillis(50))
                        .with(Figure.EVENT_P99, events.latencyMillis(99));
    }
}
