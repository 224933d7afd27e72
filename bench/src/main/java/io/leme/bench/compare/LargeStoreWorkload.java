package io.leme.bench.compare;

import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.report.Figure;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.KVGrpc;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Workload that fills a store until it is large, and measures it before and after.
///
/// One run takes a new cluster through these steps: puts of a few keys in an empty store, the fill,
/// puts of all keys, a crash and restart of every member, and overwrites of half of the keys, which
/// are compacted under puts. All measured puts replace an existing value. The warm-up puts the few
/// keys, and after the restart all keys.
///
/// The history of the fill is compacted as it grows, as a Kubernetes API server does.
final class LargeStoreWorkload implements Workload {
    /// Large enough that the quota never ends the run.
    static final long QUOTA_BYTES = 100L << 30;

    private static final int VALUE_BYTES = 1024;
    private static final int FEW_KEYS = 100_000;
    private static final int FILLING_IN_FLIGHT = 16;
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(10);

    /// Divides the warm-up time for the measurements after the first.
    private static final int RAMP_SHARE = 10;

    /// Free space needed, as a multiple of the data, because a compaction of RocksDB needs space
    /// for its input and its output.
    private static final int FREE_SPACE_FACTOR = 3;

    private static final double MEBIBYTE = 1 << 20;
    private static final long SEQUENCE_STEP = 1L << 32;

    private final LocalCluster cluster;
    private final Connections connections;
    private final KeyGenerator fewKeys;
    private final KeyGenerator keys;
    private final Consumer<String> progress;
    private long nextSequence;
    private long maxResidentBytes;
    private long maxDiskBytes;
    private Optional<String> firstFailure = Optional.empty();

    LargeStoreWorkload(
            LocalCluster cluster, Connections connections, int keys, Consumer<String> progress) {
        this.cluster = cluster;
        this.connections = connections;
        this.fewKeys =
                KeyGenerator.withDifferentValues("few/", Math.min(keys, FEW_KEYS), VALUE_BYTES);
        this.keys = KeyGenerator.withDifferentValues("large/", keys, VALUE_BYTES);
        this.progress = progress;
    }

    @Override
    public void prepare() throws IOException {
        long needed = (long) FREE_SPACE_FACTOR * cluster.size() * keys.count() * VALUE_BYTES;
        if (cluster.freeBytes() < needed) {
            throw new IOException(
                    "the disk has %d MiB left, and this needs about %d"
                            .formatted(cluster.freeBytes() >> 20, needed >> 20));
        }
    }

    @Override
    public RunResult run(Pace pace, Phases phases, ResourceMeter meter)
            throws IOException, InterruptedException {
        Phases ramped = new Phases(phases.warmUp().dividedBy(RAMP_SHARE), phases.measure());
        var _ = new LoadDriver(Loads.put(connections, fewKeys), pace, phases).run();
        settle();
        Measurement empty = puts(Loads.put(connections, fewKeys), pace, ramped, Meter.NONE);
        double filledPerSecond = fill();
        settle();
        Measurement full = puts(Loads.put(connections, keys), pace, ramped, meter);
        cluster.crashAndRestart();
        try (Connections reconnected = Connections.open(cluster.target(), connections.size())) {
            double overwrittenPerSecond = overwrite(reconnected);
            RunResult result =
                    compactUnderPuts(reconnected, pace, phases, full)
                            .with(Figure.EMPTY_RATE, empty.perSecond())
                            .with(Figure.KEPT, 100 * full.perSecond() / empty.perSecond())
                            .with(Figure.FILL_RATE, filledPerSecond)
                            .with(Figure.READY, cluster.readyAfter().toNanos() / 1e6)
                            .with(Figure.OVERWRITE_RATE, overwrittenPerSecond);
            recordUsage("the end");
            return result.with(Figure.MEMORY, maxResidentBytes / MEBIBYTE)
                    .with(Figure.DISK, maxDiskBytes / MEBIBYTE);
        }
    }

    private Measurement puts(Load load, Pace pace, Phases phases, Meter meter)
            throws InterruptedException {
        nextSequence += SEQUENCE_STEP;
        Measurement measured = new LoadDriver(load, pace, phases, nextSequence).run(meter);
        firstFailure = firstFailure.or(measured::firstFailure);
        return measured;
    }

    private double fill() throws InterruptedException {
        long start = System.nanoTime();
        Loads.fill(connections, keys, FILLING_IN_FLIGHT)
                .require(
                        "filling the store",
                        Runnable::run,
                        done -> {
                            recordUsage(done * Loads.PUTS_PER_TXN + " keys");
                            var _ = compact(connections);
                        });
        return perSecond(keys.count(), start);
    }

    /// Compacts all superseded revisions.
    ///
    /// @return the seconds until the first member has deleted them physically
    private static CompletableFuture<Double> compact(Connections store) {
        long start = System.nanoTime();
        var request = CompactionRequest.newBuilder().setRevision(store.revision(SETTLE_TIMEOUT));
        var seconds = new CompletableFuture<Double>();
        Runnable end = () -> seconds.complete((System.nanoTime() - start) / 1e9);
        GrpcLoad.of(store, KVGrpc.getCompactMethod(), _ -> request.setPhysical(true).build())
                .start(0, 0, Load.Done.of(end, seconds::completeExceptionally));
        return seconds;
    }

    private double overwrite(Connections reconnected) throws InterruptedException {
        long start = System.nanoTime();
        int requests = Math.max(1, keys.count() / 2 / Loads.PUTS_PER_TXN);
        FixedCountRun.of(Loads.scatter(reconnected, keys, requests), requests, FILLING_IN_FLIGHT)
                .require(
                        "overwriting",
                        Runnable::run,
                        done -> recordUsage(done * Loads.PUTS_PER_TXN + " overwrites"));
        return perSecond((long) requests * Loads.PUTS_PER_TXN, start);
    }

    /// Compacts the store, and waits until its background work has ended.
    private void settle() throws InterruptedException {
        recordUsage("settling");
        var _ = compact(connections).join();
        new IdleWait(List.of(cluster), SETTLE_TIMEOUT).await();
        recordUsage("settled");
    }

    /// Measures puts before and during a compaction, and for one more measurement after it, because
    /// RocksDB merges the removed revisions away later.
    private RunResult compactUnderPuts(
            Connections reconnected, Pace pace, Phases phases, Measurement full)
            throws InterruptedException {
        Load load = Loads.put(reconnected, keys);
        recordUsage("puts without a compaction");
        Measurement before = puts(load, pace, phases, Meter.NONE);
        recordUsage("puts with a compaction");
        Phases noWarmUp = new Phases(Duration.ZERO, phases.measure());
        CompletableFuture<Double> compaction = compact(reconnected);
        Measurement during = puts(load, pace, noWarmUp, Meter.NONE);
        boolean compacted = false;
        while (!compacted) {
            compacted = compaction.isDone();
            during = during.plus(puts(load, pace, noWarmUp, Meter.NONE));
            recordUsage("puts with a compaction");
        }
        // A failure in any of the measurements makes the whole run a failed one.
        Measurement shown =
                full.failures() > 0 ? full : firstFailure.map(full::withFailure).orElse(full);
        return RunResult.of(shown)
                .with(Figure.COMPACTED, compaction.join())
                .with(Figure.P99_BEFORE, before.latencyMillis(99))
                .with(Figure.P99_COMPACTING, during.latencyMillis(99))
                .with(Figure.LONGEST, during.latencyMillis(100))
                .with(Figure.COMPACTING_RATE, during.perSecond());
    }

    private void recordUsage(String what) {
        long resident = cluster.largestResidentBytes();
        long disk = cluster.diskBytes();
        maxResidentBytes = Math.max(maxResidentBytes, resident);
        maxDiskBytes = Math.max(maxDiskBytes, disk);
        progress.accept(
                String.format(
                        Locale.ROOT,
                        "%s: RSS %,.0f MiB, disk %,.0f MiB",
                        what,
                        resident / MEBIBYTE,
                        disk / MEBIBYTE));
    }

    private static double perSecond(long operations, long startNanos) {
        return operations * 1e9 / (System.nanoTime() - startNanos);
    }
}
