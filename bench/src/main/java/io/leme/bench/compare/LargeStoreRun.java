package io.leme.bench.compare;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Fills a store until it is large, and measures it before and after.
///
/// One run takes a new cluster through these steps: puts of a few keys in an empty store, the fill,
/// puts of all keys, a crash and restart of every member, and overwrites of half of the keys, which
/// are compacted under puts. All measured puts replace an existing value. The warm-up puts the few
/// keys, and after the restart all keys.
///
/// The history of the fill is compacted as it grows, as a Kubernetes API server does.
record LargeStoreRun(Trial trial, KeyGenerator keys, Consumer<String> progress) {
    private static final int VALUE_BYTES = 1024;
    private static final int FEW_KEYS = 100_000;
    private static final int FILLING_IN_FLIGHT = 16;
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration COMPACTION_TIMEOUT = Duration.ofDays(1);

    /// Divides the warm-up time for the measurements after the first.
    private static final int RAMP_SHARE = 10;

    /// Free space needed, as a multiple of the data, because a compaction of RocksDB needs space
    /// for its input and its output.
    private static final int FREE_SPACE_FACTOR = 3;

    static KeyGenerator keys(int count) {
        return KeyGenerator.withDifferentValues("large/", count, VALUE_BYTES);
    }

    void run() throws IOException, InterruptedException {
        LocalCluster cluster = trial.cluster();
        long needed = (long) FREE_SPACE_FACTOR * cluster.size() * keys.count() * VALUE_BYTES;
        if (cluster.freeBytes() < needed) {
            throw new IOException(
                    "the disk has %d MiB left, and this needs about %d"
                            .formatted(cluster.freeBytes() >> 20, needed >> 20));
        }
        Connections store = trial.connections;
        var few =
                KeyGenerator.withDifferentValues(
                        "few/", Math.min(keys.count(), FEW_KEYS), VALUE_BYTES);
        Phases ramped = trial.phases.withWarmUpDividedBy(RAMP_SHARE);
        var _ = new LoadDriver(Loads.put(store, few), trial.pace, trial.phases).run();
        settle();
        Measurement empty = trial.drive(Loads.put(store, few), ramped, Meter.NONE);
        long start = System.nanoTime();
        LongConsumer compacting =
                done -> {
                    recordUsage(done * Loads.PUTS_PER_TXN + " keys");
                    var _ = compact(store);
                };
        Loads.fill(store, keys, FILLING_IN_FLIGHT).require("filling", compacting);
        trial.put(Figure.FILL_RATE, keys.count() * 1e9 / (System.nanoTime() - start));
        settle();
        trial.report(trial.drive(Loads.put(store, keys), ramped, trial.meter));
        trial.compareWith(empty).put(Figure.EMPTY_RATE, empty.perSecond());
        cluster.crashAndRestart();
        trial.put(Figure.READY, cluster.startFigures().getOrDefault(Figure.READY, 0.0));
        try (Connections reconnected = Connections.open(cluster.target(), store.size())) {
            overwrite(reconnected);
            compactUnderPuts(reconnected);
        }
        recordUsage("the end");
    }

    /// Compacts all superseded revisions.
    ///
    /// @return the seconds until the first member has deleted them physically
    private static CompletableFuture<Double> compact(Connections store) {
        long start = System.nanoTime();
        long revision = store.revision(SETTLE_TIMEOUT);
        return CompletableFuture.runAsync(
                        () -> store.compact(revision, COMPACTION_TIMEOUT),
                        Thread::startVirtualThread)
                .thenApply(_ -> (System.nanoTime() - start) / 1e9);
    }

    /// Puts every second key once, with keys that are far apart in each transaction.
    private void overwrite(Connections store) throws InterruptedException {
        long start = System.nanoTime();
        long requests = Math.max(1, keys.count() / 2 / Loads.PUTS_PER_TXN);
        Load load = Loads.batches(store, keys, (request, part) -> 2 * (part * requests + request));
        LongConsumer record = done -> recordUsage(done * Loads.PUTS_PER_TXN + " overwrites");
        FixedCountRun.of(load, requests, FILLING_IN_FLIGHT).require("overwriting", record);
        trial.put(
                Figure.OVERWRITE_RATE,
                requests * Loads.PUTS_PER_TXN * 1e9 / (System.nanoTime() - start));
    }

    /// Compacts the store, and waits until its background work has ended.
    private void settle() throws InterruptedException {
        recordUsage("settling");
        var _ = compact(trial.connections).join();
        ClusterUnderTest.awaitIdle(List.of(trial.servers), SETTLE_TIMEOUT);
        recordUsage("settled");
    }

    /// Measures puts before and during a compaction, and for one more measurement after it, because
    /// RocksDB merges the removed revisions away later.
    private void compactUnderPuts(Connections store) throws InterruptedException {
        Load load = Loads.put(store, keys);
        recordUsage("puts without a compaction");
        Measurement before = trial.drive(load, trial.phases, Meter.NONE);
        recordUsage("puts with a compaction");
        Phases noWarmUp = Phases.of(trial.phases.measure());
        CompletableFuture<Double> compaction = compact(store);
        Measurement during = trial.drive(load, noWarmUp, Meter.NONE);
        for (boolean compacted = false; !compacted; recordUsage("puts with a compaction")) {
            compacted = compaction.isDone();
            during = during.plus(trial.drive(load, noWarmUp, Meter.NONE));
        }
        trial.put(Figure.COMPACTED, compaction.join())
                .put(Figure.P99_BEFORE, before.latencyMillis(99))
                .put(Figure.P99_COMPACTING, during.latencyMillis(99))
                .put(Figure.LONGEST, during.latencyMillis(100))
                .put(Figure.COMPACTING_RATE, during.perSecond());
    }

    private void recordUsage(String what) {
        double resident = trial.cluster().largestResidentBytes() / (double) (1 << 20);
        double disk = trial.cluster().diskBytes() / (double) (1 << 20);
        trial.raise(Figure.MEMORY, resident);
        trial.raise(Figure.DISK, disk);
        progress.accept(
                String.format(
                        Locale.ROOT, "%s: RSS %,.0f MiB, disk %,.0f MiB", what, resident, disk));
    }
}
