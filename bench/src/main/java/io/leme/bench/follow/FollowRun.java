package io.leme.bench.follow;

import io.grpc.StatusRuntimeException;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.StoreLinks;
import io.leme.testbed.load.BackgroundLoad;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.testbed.load.WatchLoad;
import io.leme.testbed.load.WatchStreams;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.StatusRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Sends the same puts to a source alone, with one watcher, and with a standby instead. It watches
/// the standby and compares the hashes itself, so no result depends on the standby's metrics.
public final class FollowRun {
    private static final int KEYS = 10_000;
    private static final int FILL_VALUE_BYTES = 4096;
    private static final int FILLS_IN_FLIGHT = 4;
    private static final String QUOTA = "--quota-backend-bytes=" + (100L << 30);
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration HASH_INTERVAL = Duration.ofMillis(500);

    /// Early, so that one compaction falls into the import of a large source.
    private static final long FIRST_COMPACTION_MILLIS = 10_000;

    private final Plan plan;
    private final Closer closer;
    private final Path directory;
    private final Consumer<String> out;
    private final KeyGenerator keys;
    private final LocalCluster cluster;
    private final Connections source;
    private final StoreLinks links;
    private boolean failed;

    /// @param members of each cluster
    /// @param compactionInterval while the standby catches up; zero for no compaction
    /// @param deletedKeys in one revision at the end
    public record Plan(
            ServerProgram source,
            ServerProgram follower,
            int members,
            Duration roundTrip,
            Pace.OpenLoop pace,
            int valueBytes,
            Phases phases,
            int fillMebibytes,
            Duration compactionInterval,
            int deletedKeys) {}

    private FollowRun(Plan plan, Path directory, Consumer<String> out, Closer closer)
            throws IOException, InterruptedException {
        this.plan = plan;
        this.closer = closer;
        this.directory = directory;
        this.out = out;
        keys = KeyGenerator.ofObjects("/followed/", KEYS, plan.valueBytes);
        cluster = start(plan.source, "source");
        source = closer.add(Connections.open(cluster.target(), plan.members));
        links = closer.add(new StoreLinks(cluster.target().endpoints()));
        links.setDelay(plan.roundTrip.dividedBy(2));
    }

    /// @param out receives each line of the result
    /// @return false if a put has failed
    public static boolean run(Plan plan, Path directory, Consumer<String> out)
            throws IOException, InterruptedException {
        try (var closer = new Closer()) {
            return new FollowRun(plan, directory, out, closer).runSteps();
        }
    }

    private boolean runSteps() throws IOException, InterruptedException {
        if (plan.fillMebibytes > 0) {
            fill(
                    KeyGenerator.ofObjects(
                            "/filled/",
                            plan.fillMebibytes * ((1 << 20) / FILL_VALUE_BYTES),
                            FILL_VALUE_BYTES));
        }
        measure("no watcher", _ -> {});
        try (var distant = Connections.open(Target.plain(links.urls()), 1)) {
            measureWatched("one watcher", distant);
        }
        Connections follower = catchUp();
        measureWatched("standby", follower);
        if (plan.deletedKeys > 0) {
            delete(follower);
        }
        await("the hashes", HASH_INTERVAL, () -> compareHashes(follower));
        double cpuSeconds = cluster.cpuSeconds();
        var _ = hash(source, 0);
        print(
                "the hashes are equal; one costs the source %.2f s of CPU",
                cluster.cpuSeconds() - cpuSeconds);
        return !failed;
    }

    private LocalCluster start(ServerProgram program, String name)
            throws IOException, InterruptedException {
        return closer.add(
                LocalCluster.start(
                        program.with(QUOTA),
                        plan.members,
                        directory.resolve(name),
                        LocalCluster.Network.PLAIN));
    }

    private void fill(KeyGenerator all) throws InterruptedException {
        Loads.fill(source, all, FILLS_IN_FLIGHT).require("filling the source");
    }

    /// @param acknowledged receives the revisions of the puts after the warm-up
    private void measure(String name, LongConsumer acknowledged) throws InterruptedException {
        var measuring = new AtomicBoolean();
        var meter = new ResourceMeter(cluster);
        Load load =
                Loads.put(
                        source,
                        keys,
                        response -> {
                            if (measuring.get()) {
                                acknowledged.accept(response.getHeader().getRevision());
                            }
                        });
        Measurement puts =
                new LoadDriver(load, plan.pace, plan.phases)
                        .run(meter.with(() -> measuring.set(true), () -> {}));
        print(
                "%s: the source uses %.1f%% of a CPU",
                name, 100 * meter.cpuSeconds() / meter.seconds());
        report(puts);
    }

    private void measureWatched(String name, Connections watched)
            throws IOException, InterruptedException {
        var lags = new RevisionLags();
        try (var _ = watch(watched, keys, lags)) {
            measure(name, revision -> lags.acknowledged(revision, System.nanoTime()));
            await("the events", Polling.NORMAL, () -> lags.isComplete(1));
        }
        print(
                "  lag: p50 %,.1f ms, p99 %,.1f ms, longest %,.1f ms",
                lags.millis(50), lags.millis(99), lags.millis(100));
    }

    private static WatchStreams watch(Connections store, KeyGenerator watched, RevisionLags lags)
            throws InterruptedException {
        return WatchStreams.watch(
                store, 1, _ -> WatchLoad.ofPrefix(watched).setFragment(false).build(), lags);
    }

    /// Starts the standby under puts and compactions.
    private Connections catchUp() throws IOException, InterruptedException {
        long bytes = maintenance(source).status(StatusRequest.getDefaultInstance()).getDbSize();
        var compactions = new AtomicInteger();
        long start = System.nanoTime();
        try (var timer = Executors.newSingleThreadScheduledExecutor();
                var load = BackgroundLoad.start(source, Loads.put(source, keys), plan.pace)) {
            long millis = plan.compactionInterval.toMillis();
            if (millis > 0) {
                var _ =
                        timer.scheduleWithFixedDelay(
                                () -> compact(compactions),
                                Math.min(millis, FIRST_COMPACTION_MILLIS),
                                millis,
                                TimeUnit.MILLISECONDS);
            }
            Connections follower =
                    closer.add(
                            Connections.open(
                                    start(plan.follower.with(links.flag()), "follower").target(),
                                    1));
            double serving = secondsSince(start);
            // Hashes can be compared only when the standby has copied the last compaction.
            timer.shutdown();
            // A hash blocks the writes of etcd.
            Measurement puts = load.stop();
            await("the hashes", HASH_INTERVAL, () -> compareHashes(follower));
            print(
                    "catch-up with %,d MiB and %d compactions: linearizable reads after %.1f s,"
                            + " equal hashes after %.1f s",
                    bytes >> 20, compactions.get(), serving, secondsSince(start));
            report(puts);
            return follower;
        }
    }

    private void compact(AtomicInteger compactions) {
        try {
            var request = CompactionRequest.newBuilder().setRevision(source.revision(TIMEOUT));
            var _ = source.kv(TIMEOUT).compact(request.build());
            compactions.incrementAndGet();
        } catch (StatusRuntimeException failure) {
            out.accept("a compaction has failed: " + failure.getMessage());
        }
    }

    /// A watcher has to get all events, which it would not from a standby that took a new snapshot.
    private void delete(Connections follower) throws IOException, InterruptedException {
        var deleted = new KeyGenerator("/deleted/", plan.deletedKeys, Long.BYTES);
        var events = new RevisionLags();
        try (var _ = watch(follower, deleted, events)) {
            fill(deleted);
            await("the keys", Polling.NORMAL, () -> events.isComplete(deleted.count()));
            long start = System.nanoTime();
            var request =
                    DeleteRangeRequest.newBuilder()
                            .setKey(deleted.prefix())
                            .setRangeEnd(Loads.endOfPrefix(deleted.prefix()));
            long count = source.kv(TIMEOUT).deleteRange(request.build()).getDeleted();
            double acknowledged = secondsSince(start);
            await("the deletion", Polling.FAST, () -> events.isComplete(2L * deleted.count()));
            print(
                    "deletion of %,d keys: acknowledged after %.2f s,"
                            + " all events at the standby after %.2f s",
                    count, acknowledged, secondsSince(start));
        }
    }

    /// @return false if they can't be compared yet
    private boolean compareHashes(Connections follower) throws IOException {
        try {
            long revision = follower.revision(TIMEOUT);
            HashKVResponse copy = hash(follower, revision);
            HashKVResponse original = hash(source, revision);
            boolean comparable = copy.getCompactRevision() == original.getCompactRevision();
            if (comparable && copy.getHash() != original.getHash()) {
                throw new IOException("the hashes differ at revision " + revision);
            }
            return comparable;
        } catch (StatusRuntimeException behindOrCompacted) {
            return false;
        }
    }

    private static HashKVResponse hash(Connections store, long revision) {
        return maintenance(store).hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
    }

    private static MaintenanceGrpc.MaintenanceBlockingStub maintenance(Connections store) {
        return MaintenanceGrpc.newBlockingStub(store.get(0)).withDeadlineAfter(TIMEOUT);
    }

    private static void await(
            String what, Duration interval, Polling.Condition<IOException> condition)
            throws IOException, InterruptedException {
        if (!Polling.until(TIMEOUT, interval, condition)) {
            throw new IOException(
                    "still waiting for " + what + " after " + TIMEOUT.toSeconds() + " s");
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    private void report(Measurement puts) {
        failed |= puts.failures() > 0;
        print(
                "  %,.0f puts/s, p99 %,.1f ms, %,d failed%s",
                puts.perSecond(),
                puts.latencyMillis(99),
                puts.failures(),
                puts.firstFailure().map(text -> ": " + text).orElse(""));
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void print(String format, Object... values) {
        out.accept(String.format(Locale.ROOT, format, values));
    }
}
