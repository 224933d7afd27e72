package io.leme.bench;

import io.grpc.StatusRuntimeException;
import io.leme.bench.compare.ClusterUnderTest;
import io.leme.bench.compare.Trial;
import io.leme.bench.run.BenchCommand;
import io.leme.common.cli.CommandLine;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.LocalCluster.Network;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.cluster.StoreLinks;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.testbed.load.WatchStreams;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import io.leme.wire.rpc.CompactionRequest;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.HashKVRequest;
import io.leme.wire.rpc.HashKVResponse;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.PutResponse;
import io.leme.wire.rpc.StatusRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// `leme bench follow`: sends the same puts to a source alone, with one watcher, and with a standby
/// instead. It watches the standby and compares the hashes itself, so no result depends on the
/// standby's metrics.
final class FollowCommand implements BenchCommand {
    private static final int KEYS = 10_000;
    private static final int MAX_IN_FLIGHT = 1000;
    private static final int FILL_VALUE_BYTES = 4096;
    private static final int FILLS_IN_FLIGHT = 4;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration HASH_INTERVAL = Duration.ofMillis(500);

    /// Early, so that one compaction falls into the import of a large source.
    private static final long FIRST_COMPACTION_MILLIS = 10_000;

    private final ResultCollector results = new ResultCollector(System.err::println);
    private final CommandLine line;
    private final Pace pace;
    private final KeyGenerator keys;
    private final long compactionMillis;

    FollowCommand(CommandLine line) {
        this.line = line;
        pace = new Pace.OpenLoop(line.number("--rate"), MAX_IN_FLIGHT);
        keys =
                KeyGenerator.ofObjects(
                        "/followed/", KEYS, line.number("--value-bytes", 1, MAX_VALUE_BYTES));
        compactionMillis = line.period("--compaction-interval").toMillis();
    }

    @Override
    public CommandLine line() {
        return line;
    }

    int run() throws IOException, InterruptedException {
        var etcd = ServerProgram.etcd("etcd", line.text("--etcd"));
        if (!etcd.title().matches("etcd 3\\.[5-7]\\..*")) {
            line.problem("--etcd", "is not an etcd of version 3.5 to 3.7");
        }
        return print(measure(etcd, ServerProgram.leme(javaOptions())));
    }

    Results measure(ServerProgram sourceProgram, ServerProgram standbyProgram)
            throws InterruptedException {
        int filledKeys = line.number("--fill-mib", 0, 65_536) * ((1 << 20) / FILL_VALUE_BYTES);
        int deletedKeys = line.count("--delete-keys");
        Duration delay = line.period("--round-trip").dividedBy(2);
        try (var closer = new Closer()) {
            results.attempt(
                    "following " + sourceProgram.name(),
                    () -> {
                        ClusterUnderTest source = closer.add(start(sourceProgram));
                        var links =
                                closer.add(new StoreLinks(source.cluster().target().endpoints()));
                        links.setDelay(delay);
                        if (filledKeys > 0) {
                            fill(
                                    source,
                                    KeyGenerator.ofObjects(
                                            "/filled/", filledKeys, FILL_VALUE_BYTES));
                        }
                        add("no watcher", measurePuts(source, _ -> {}));
                        try (var distant = Connections.open(Target.plain(links.urls()), 1)) {
                            add("one watcher", measureLag(source, distant));
                        }
                        Connections standby =
                                catchUp(source, standbyProgram.with(links.flag()), closer);
                        add("standby", measureLag(source, standby));
                        if (deletedKeys > 0) {
                            delete(
                                    source,
                                    standby,
                                    new KeyGenerator("/deleted/", deletedKeys, Long.BYTES));
                        }
                        awaitEqualHashes(source.connections(), standby);
                        double before = source.cluster().cpuSeconds();
                        var _ = hash(source.connections(), 0);
                        add(
                                "equal hashes",
                                trial(source)
                                        .put(
                                                Figure.HASH_CPU,
                                                source.cluster().cpuSeconds() - before));
                    });
        }
        return results.results(sourceProgram.title() + "; " + machine());
    }

    private ClusterUnderTest start(ServerProgram program) throws IOException, InterruptedException {
        return ClusterUnderTest.start(
                program.with(ClusterUnderTest.LARGE_QUOTA),
                line.number("--members", 1, 5),
                Network.PLAIN,
                tempDirectory());
    }

    private Trial trial(ClusterUnderTest source) {
        return new Trial(source, pace, phases(), List.of());
    }

    private void add(String step, Trial trial) {
        results.add(trial.sample(step, 1, Optional.empty()));
        results.report("  " + step + ": done");
    }

    private static void fill(ClusterUnderTest source, KeyGenerator all)
            throws InterruptedException {
        Loads.fill(source.connections(), all, FILLS_IN_FLIGHT).require("filling the source");
    }

    /// @param acknowledged receives the revision of each put
    private Trial measurePuts(ClusterUnderTest source, LongConsumer acknowledged)
            throws InterruptedException {
        Trial trial = trial(source);
        Consumer<PutResponse> reader =
                answer -> acknowledged.accept(answer.getHeader().getRevision());
        trial.measure(GrpcLoad.of(source.connections(), KVGrpc.getPutMethod(), keys::put, reader));
        return trial.put(Figure.SOURCE_CPU, 100 * trial.meter.cpuSeconds() / trial.meter.seconds());
    }

    /// Measures the time from the acknowledgement of each put after the warm-up to its event.
    private Trial measureLag(ClusterUnderTest source, Connections watched)
            throws InterruptedException {
        var lags = new Lags();
        var puts = new AtomicLong();
        try (var watcher =
                watch(watched, keys, revision -> lags.arrived(revision, System.nanoTime()))) {
            long warmAt = System.nanoTime() + phases().warmUp().toNanos();
            Trial trial =
                    measurePuts(
                            source,
                            revision -> {
                                puts.incrementAndGet();
                                if (System.nanoTime() - warmAt >= 0) {
                                    lags.sent(revision, System.nanoTime());
                                }
                            });
            watcher.awaitEvents(Math.max(1, puts.get()), TIMEOUT);
            lags.figures().forEach(trial::put);
            return trial;
        }
    }

    private static WatchStreams watch(
            Connections store, KeyGenerator watched, LongConsumer revisions)
            throws InterruptedException {
        var request = WatchStreams.ofPrefix(watched).setFragment(false).build();
        return WatchStreams.single(store, request, false, revisions);
    }

    /// Starts the standby under puts and compactions.
    private Connections catchUp(ClusterUnderTest source, ServerProgram program, Closer closer)
            throws IOException, InterruptedException {
        Connections store = source.connections();
        long bytes =
                store.maintenance(TIMEOUT).status(StatusRequest.getDefaultInstance()).getDbSize();
        Trial trial = trial(source).put(Figure.DATABASE, (double) (bytes >> 20));
        var compactions = new AtomicInteger();
        long start = System.nanoTime();
        try (var timer = Executors.newSingleThreadScheduledExecutor();
                var load = LoadDriver.start(Loads.put(store, keys), pace)) {
            if (compactionMillis > 0) {
                long first = Math.min(compactionMillis, FIRST_COMPACTION_MILLIS);
                Runnable compact = () -> compact(store, compactions);
                var _ =
                        timer.scheduleWithFixedDelay(
                                compact, first, compactionMillis, TimeUnit.MILLISECONDS);
            }
            Connections standby = closer.add(start(program)).connections();
            trial.put(Figure.SERVING, secondsSince(start));
            // Hashes can be compared only when the standby has copied the last compaction.
            timer.shutdown();
            // A hash blocks the writes of etcd.
            trial.reportRate(load.stop());
            awaitEqualHashes(store, standby);
            add(
                    "catch-up",
                    trial.put(Figure.EQUAL, secondsSince(start))
                            .put(Figure.COMPACTIONS, compactions.get()));
            return standby;
        }
    }

    private void compact(Connections store, AtomicInteger compactions) {
        try {
            var request = CompactionRequest.newBuilder().setRevision(store.revision(TIMEOUT));
            var _ = store.kv(TIMEOUT).compact(request.build());
            compactions.incrementAndGet();
        } catch (StatusRuntimeException failure) {
            results.report("a compaction has failed: " + failure.getMessage());
        }
    }

    /// A watcher has to get all events, which it would not from a standby that took a new snapshot.
    private void delete(ClusterUnderTest source, Connections standby, KeyGenerator deleted)
            throws InterruptedException {
        try (var watcher = watch(standby, deleted, _ -> {})) {
            fill(source, deleted);
            watcher.awaitEvents(deleted.count(), TIMEOUT);
            long start = System.nanoTime();
            var request =
                    DeleteRangeRequest.newBuilder()
                            .setKey(deleted.prefix())
                            .setRangeEnd(Loads.endOfPrefix(deleted.prefix()));
            long count = source.connections().kv(TIMEOUT).deleteRange(request.build()).getDeleted();
            Trial trial = trial(source).put(Figure.ACKNOWLEDGED, secondsSince(start));
            watcher.awaitEvents(2L * deleted.count(), TIMEOUT);
            trial.put(Figure.ARRIVED, secondsSince(start));
            add(String.format(Locale.ROOT, "deletion of %,d keys", count), trial);
        }
    }

    /// Repeats the comparison while the standby is behind, or has another compacted revision.
    private static void awaitEqualHashes(Connections source, Connections standby)
            throws IOException, InterruptedException {
        boolean compared =
                Polling.until(
                        TIMEOUT,
                        HASH_INTERVAL,
                        () -> {
                            try {
                                long revision = standby.revision(TIMEOUT);
                                HashKVResponse copy = hash(standby, revision);
                                HashKVResponse original = hash(source, revision);
                                boolean comparable =
                                        copy.getCompactRevision() == original.getCompactRevision();
                                if (comparable && copy.getHash() != original.getHash()) {
                                    throw new IOException(
                                            "the hashes differ at revision " + revision);
                                }
                                return comparable;
                            } catch (StatusRuntimeException behindOrCompacted) {
                                return false;
                            }
                        });
        if (!compared) {
            throw new IOException(
                    "the hashes could not be compared for " + TIMEOUT.toSeconds() + " s");
        }
    }

    private static HashKVResponse hash(Connections store, long revision) {
        return store.maintenance(TIMEOUT)
                .hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
