package io.leme.bench.compare;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.http.WatchStreams;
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
import io.leme.testbed.report.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// The workloads that resemble production: TLS, network delay between the members, requests to all
/// members in turn, and values that change like Kubernetes objects.
///
/// Each size of values has keys of its own, which [#prepare] creates, so that every write is an
/// update and every previous value has the size of the scenario.
final class ProductionWorkloads {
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
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(20);

    private ProductionWorkloads() {}

    /// Warms a cluster up for all scenarios that share it.
    static void warmUp(ClusterUnderTest tested, Duration length)
            throws IOException, InterruptedException {
        for (Scenario scenario : Scenario.parseAll(length.isZero() ? List.of() : WARM_UP)) {
            Phases part = Phases.of(length.dividedBy(WARM_UP.size()));
            var _ =
                    prepare(scenario, tested, tested.closer(), _ -> {})
                            .on(tested, scenario.pace(), part, List.of());
        }
    }

    /// Creates each key, or reads its mod revision if it exists, and sets the round trip.
    static Workload prepare(
            Scenario scenario, ClusterUnderTest tested, Closer closer, Consumer<String> progress)
            throws InterruptedException {
        int factor =
                scenario.kind().hasRandomArrivals() ? KEYS_PER_RATE : KEYS_PER_REQUEST_IN_FLIGHT;
        int most = Math.min(MAX_KEYS, MAX_VALUES_BYTES / scenario.size());
        String prefix = "/registry/pods/%d-bytes/".formatted(scenario.size());
        var keys =
                KeyGenerator.ofObjects(
                        prefix, Math.min(most, factor * scenario.load()), scenario.size());
        Load updates = Loads.updates(tested.connections(), keys, true);
        Load gets = Loads.get(tested.connections(), keys);
        tested.servers().setRoundTrip(Duration.ZERO);
        FixedCountRun.of(updates, keys.count(), FILLING_IN_FLIGHT).require("creating the keys");
        tested.servers().setRoundTrip(Duration.ofMillis(scenario.roundTripMillis()));
        return switch (scenario.kind()) {
            case ROLLING_RESTART ->
                    trial -> new MemberChanges(trial, updates, progress).restartInTurn();
            case READ -> watched(keys, Workloads.of(gets), false);
            case BESIDE -> {
                Neighbour neighbour = scenario.neighbour();
                var own =
                        closer.add(
                                Connections.open(
                                        tested.servers().neighbourTarget(),
                                        tested.connections().size()));
                GrpcLoad.Caller job = neighbour.prepare(own, closer);
                ClusterUnderTest.awaitIdle(List.of(tested.servers()), IDLE_TIMEOUT);
                yield watched(
                        keys, beside(neighbour, job, trial -> quiet(trial, updates, gets)), true);
            }
            default -> watched(keys, Workloads.of(updates), false);
        };
    }

    /// Adds a watcher of the keys on each member.
    ///
    /// @param lateEvents whether events after the measured time count
    private static Workload watched(KeyGenerator keys, Workload requests, boolean lateEvents) {
        return trial -> {
            try (var watchers =
                    WatchStreams.withPreviousValues(
                            trial.connections, keys, trial.servers.size())) {
                watchers.measure(lateEvents ? Phases.ENDLESS : trial.phases);
                requests.run(trial);
                Measurement events = watchers.measurement();
                trial.failWith(events.firstFailure());
                if (events.operations() > 0) {
                    trial.put(Figure.EVENT_P50, events.latencyMillis(50))
                            .put(Figure.EVENT_P99, events.latencyMillis(99));
                }
            }
        };
    }

    /// Adds a neighbour with its own connection to each member.
    private static Workload beside(Neighbour neighbour, GrpcLoad.Caller job, Workload quiet) {
        if (neighbour == Neighbour.NOBODY) {
            return quiet;
        }
        var callers = new Pace.ClosedLoop(neighbour.callers, true);
        return trial -> {
            try (var own = Connections.open(trial.servers.neighbourTarget(), trial.servers.size());
                    var jobs = new LoadDriver(GrpcLoad.of(own, job), callers, trial.phases)) {
                jobs.start();
                quiet.run(trial);
                Measurement heavy = jobs.stop();
                trial.put(Figure.NEIGHBOUR_RATE, heavy.perSecond())
                        .put(Figure.NEIGHBOUR_FAILURES, (double) heavy.failures());
            }
        };
    }

    /// The latencies include requests that end after the measurement, because those are the
    /// slowest. It counts no operations, because most of the CPU time is the neighbour's.
    private static void quiet(Trial trial, Load updates, Load gets) throws InterruptedException {
        Thread.sleep(trial.phases.warmUp());
        trial.meter.start();
        var writing = LoadDriver.start(updates, trial.pace);
        var reading = LoadDriver.start(gets, trial.pace);
        try (writing;
                reading) {
            Thread.sleep(trial.phases.measure());
        }
        trial.meter.stop();
        Measurement writes = writing.stop();
        Measurement reads = reading.stop();
        trial.reportOnly(writes)
                .put(Figure.P50, writes.latencyMillis(50))
                .put(Figure.P99, writes.latencyMillis(99))
                .put(Figure.GET_P99, reads.latencyMillis(99))
                .failWith(reads.firstFailure());
    }
}
