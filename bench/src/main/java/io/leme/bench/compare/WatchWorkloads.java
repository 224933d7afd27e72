package io.leme.bench.compare;

import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.http.WatchStreams;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.wire.rpc.WatchCreateRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/// The workloads of puts under watchers.
final class WatchWorkloads {
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(1);
    private static final int FILL_IN_FLIGHT = 512;
    private static final int FEW_WATCHERS = 10;

    private WatchWorkloads() {}

    /// Measures the events at watchers of all keys, from the time each put was sent.
    static void fanOut(Trial trial, KeyGenerator keys, int watchers) throws InterruptedException {
        var request = WatchStreams.ofPrefix(keys).build();
        try (var streams = WatchStreams.watch(trial.connections, watchers, _ -> request)) {
            streams.measure(trial.phases);
            trial.drive(Loads.stampedPut(trial.connections, keys), trial.phases, trial.meter);
            trial.report(streams.measurement());
        }
    }

    /// Compares puts under one watcher for each key with puts under ten watchers. Each put matches
    /// one watcher.
    static void ofOneKeyEach(Trial trial, int watchers) throws InterruptedException {
        var few = new KeyGenerator("watched/", FEW_WATCHERS, Workloads.VALUE_BYTES);
        Load puts = Loads.put(trial.connections, few);
        IntFunction<WatchCreateRequest> ofKey =
                i -> WatchCreateRequest.newBuilder().setKey(few.at(i)).build();
        var creation = new ResourceMeter(trial.servers);
        creation.start();
        try (var all = WatchStreams.watch(trial.connections, watchers, ofKey)) {
            creation.stop();
            trial.measure(puts);
            trial.failWith(all.firstFailure());
        }
        try (var some = WatchStreams.watch(trial.connections, FEW_WATCHERS, ofKey)) {
            Phases warm = trial.phases.withWarmUpDividedBy(4);
            trial.compareWith(trial.drive(puts, warm, Meter.NONE))
                    .put(Figure.CREATED, creation.seconds())
                    .put(
                            Figure.WATCHER_MEMORY,
                            creation.residentGrowthMebibytes() * 1024 / watchers);
            trial.failWith(some.firstFailure());
        }
    }

    /// Puts while one watcher of all keys does not read. Afterwards it reads again, and must
    /// receive every event in order: every put is one event and one revision.
    static void stalled(Trial trial, KeyGenerator keys) throws InterruptedException {
        Load puts = Loads.put(trial.connections, keys);
        Measurement alone = trial.drive(puts, trial.phases, Meter.NONE);
        long first = trial.connections.revision(READ_TIMEOUT);
        var last = new AtomicLong(first);
        LongConsumer checkOrder =
                revision -> {
                    long before = last.getAndSet(revision);
                    if (revision != before + 1) {
                        throw new IllegalStateException(
                                "revision " + revision + " after " + before);
                    }
                };
        var request = WatchStreams.ofPrefix(keys).build();
        try (var watcher = WatchStreams.single(trial.connections, request, true, checkOrder)) {
            trial.measure(puts);
            long events = trial.connections.revision(READ_TIMEOUT) - first;
            long start = System.nanoTime();
            watcher.readOn();
            try {
                watcher.awaitEvents(events, READ_TIMEOUT);
            } catch (IllegalStateException incomplete) {
                trial.failWith(Optional.of(incomplete.toString()));
            }
            trial.compareWith(alone)
                    .put(Figure.READ_AFTER, watcher.events() * 1e9 / (System.nanoTime() - start))
                    .put(Figure.MEMORY_GROWTH, trial.meter.residentGrowthMebibytes());
        }
    }

    /// Measures puts without and with a watcher that starts a number of revisions back. When it has
    /// caught up, another one starts equally far back, so that one is catching up during the whole
    /// measurement, however fast the server is. Latencies are those of the puts.
    static Workload catchUp(ClusterUnderTest tested, KeyGenerator keys, int back, Closer closer)
            throws InterruptedException {
        Load puts = Loads.put(tested.connections(), keys);
        FixedCountRun.of(puts, back, FILL_IN_FLIGHT).require("writing the history");
        // With an event loop of its own, which the events don't take from the puts.
        var watching = closer.add(Connections.open(tested.servers().target(), 1));
        return trial -> {
            Measurement alone = trial.drive(puts, trial.phases, Meter.NONE);
            var events = new LongAdder();
            LongSupplier counted = trial.meter.growthOf(events::sum);
            var watchers =
                    new FutureTask<Void>(() -> {
                        while (true) {
                            long start = watching.revision(CATCH_UP_TIMEOUT) - back + 1;
                            var request =
                                    WatchStreams.ofPrefix(keys).setStartRevision(start).build();
                            try (var watcher =
                                    WatchStreams.single(
                                            watching, request, false, _ -> events.increment())) {
                                watcher.awaitEvents(back, CATCH_UP_TIMEOUT);
                            }
                        }
                    });
            Thread.ofPlatform().name("bench-catch-up").start(watchers);
            try {
                Phases ramped = trial.phases.withWarmUpDividedBy(2);
                trial.report(tested.driver(puts, trial.pace, ramped).run(trial.meter));
            } finally {
                if (!watchers.cancel(true)) {
                    trial.failWith(Optional.of("watch: " + watchers.exceptionNow()));
                }
            }
            trial.compareWith(alone)
                    .put(Figure.PUT_RATE, trial.rate())
                    .countAs(counted.getAsLong());
        };
    }
}
