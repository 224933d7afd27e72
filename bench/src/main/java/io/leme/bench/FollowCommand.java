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
import io.leme.testbed.http.WatchStreams;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.LoadDriver;
import io.leme.testbed.load.Loads;
import io.leme.testbed.load.Pace;
import io.leme.testbed.load.Phases;
import io.leme.testbed.load.Polling;
import io.leme.testbed.load.Target;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Results;
import io.leme.testbed.report.Sample;
import io.leme.testbed.report.TextTable;
import io.leme.wire.rpc.CompactionRequest;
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
record FollowCommand(CommandLine line) implements BenchCommand {
    private static final int KEYS = 10_000;
    private static final int MAX_IN_FLIGHT = 1000;
    private static final int FILL_VALUE_BYTES = 4096;
    private static final int FILLS_IN_FLIGHT = 4;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration HASH_INTERVAL = Duration.ofMillis(500);

    /// Early, so that one compaction falls into the import of a large source.
    private static final long FIRST_COMPACTION_MILLIS = 10_000;

    int run() throws InterruptedException {
        var etcd = ServerProgram.etcd("etcd", line.text("--etcd"));
        if (!etcd.title().matches("etcd 3\\.[5-7]\\..*")) {
            line.problem("--etcd", "is not an etcd of version 3.5 to 3.7");
        }
        return print(measure(etcd, ServerProgram.leme(javaOptions()), System.err::println));
    }

    Results measure(ServerProgram source, ServerProgram standby, Consumer<String> progress)
            throws InterruptedException {
        var results = new ResultCollector(progress);
        try (var closer = new Closer()) {
            results.attempt("measuring", () -> new Steps(source, results, closer).run(standby));
        }
        return results.results(source.title() + "; " + machine());
    }

    /// Reads all flags before it starts a server.
    private final class Steps {
        private final Duration roundTrip = line.period("--round-trip");
        private final Phases phases = phases();
        private final int members = line.number("--members", 1, 5);
        private final int valueBytes = line.number("--value-bytes", 1, MAX_VALUE_BYTES);
        private final int filledMebibytes = line.number("--fill-mib", 0, 65_536);
        private final int deletedKeys = line.count("--delete-keys");
        private final long compactionMillis = line.period("--compaction-interval").toMillis();
        private final Pace pace = new Pace.OpenLoop(line.number("--rate"), MAX_IN_FLIGHT);
        private final KeyGenerator keys = KeyGenerator.ofObjects("/followed/", KEYS, valueBytes);
        private final ResultCollector results;
        private final Closer closer;
        private final ClusterUnderTest tested;
        private final Connections source;

        Steps(ServerProgram program, ResultCollector results, Closer closer)
                throws IOException, InterruptedException {
            this.results = results;
            this.closer = closer;
            tested = start(program);
            source = tested.connections();
        }

        void run(ServerProgram standbyProgram) throws IOException, InterruptedException {
            var links = closer.add(new StoreLinks(tested.cluster().target().endpoints()));
            links.setDelay(roundTrip.dividedBy(2));
            if (filledMebibytes > 0) {
                int count = filledMebibytes * ((1 << 20) / FILL_VALUE_BYTES);
                fill(KeyGenerator.ofObjects("/filled/", count, FILL_VALUE_BYTES));
            }
            add("no watcher", measurePuts(_ -> {}));
            try (var distant = Connections.open(Target.plain(links.urls()), 1)) {
                add("one watcher", measureLag(distant));
            }
            Connections standby = catchUp(standbyProgram.with(links.flag()));
            add("standby", measureLag(standby));
            if (deletedKeys > 0) {
                delete(standby, new KeyGenerator("/deleted/", deletedKeys, Long.BYTES));
            }
            awaitEqualHashes(standby);
            double before = tested.cluster().cpuSeconds();
            var _ = hash(source, 0);
            add(
                    "equal hashes",
                    trial().put(Figure.HASH_CPU, tested.cluster().cpuSeconds() - before));
        }

        private ClusterUnderTest start(ServerProgram program)
                throws IOException, InterruptedException {
            var large = program.with(ClusterUnderTest.LARGE_QUOTA);
            return closer.add(
                    ClusterUnderTest.start(large, members, Network.PLAIN, tempDirectory()));
        }

        private Trial trial() {
            return new Trial(tested, pace, phases, List.of());
        }

        /// Reports the figures at once, so that a run that is stopped does not lose them.
        private void add(String step, Trial trial) {
            Sample sample = trial.sample(step, 1, Optional.empty());
            results.add(sample);
            results.report(TextTable.byFigure(new Results("", List.of(sample), List.of())));
        }

        private void fill(KeyGenerator all) throws InterruptedException {
            Loads.fill(source, all, FILLS_IN_FLIGHT).require("filling the source");
        }

        private Trial measurePuts(Consumer<PutResponse> reader) throws InterruptedException {
            Trial trial = trial();
            trial.measure(GrpcLoad.of(source, KVGrpc.getPutMethod(), keys::put, reader));
            return trial.put(Figure.SOURCE_CPU, trial.cpuPercent());
        }

        /// Measures the time from the acknowledgement of each put after the warm-up to its event.
        private Trial measureLag(Connections watched) throws InterruptedException {
            var lags = new Lags();
            var puts = new AtomicLong();
            try (var watcher = watch(watched, keys, at -> lags.arrived(at, System.nanoTime()))) {
                long warmAt = System.nanoTime() + phases.warmUp().toNanos();
                Trial trial =
                        measurePuts(answer -> {
                            puts.incrementAndGet();
                            if (System.nanoTime() - warmAt >= 0) {
                                lags.sent(answer.getHeader().getRevision(), System.nanoTime());
                            }
                        });
                watcher.awaitEvents(Math.max(1, puts.get()), TIMEOUT);
                lags.figures().forEach(trial::put);
                return trial;
            }
        }

        /// Starts the standby under puts and compactions.
        private Connections catchUp(ServerProgram program)
                throws IOException, InterruptedException {
            var status = source.maintenance(TIMEOUT).status(StatusRequest.getDefaultInstance());
            Trial trial = trial().put(Figure.DATABASE, (double) (status.getDbSize() >> 20));
            var compactions = new AtomicInteger();
            long start = System.nanoTime();
            try (var timer = Executors.newSingleThreadScheduledExecutor();
                    var load = LoadDriver.start(Loads.put(source, keys), pace)) {
                if (compactionMillis > 0) {
                    long first = Math.min(compactionMillis, FIRST_COMPACTION_MILLIS);
                    var _ =
                            timer.scheduleWithFixedDelay(
                                    () -> compact(compactions),
                                    first,
                                    compactionMillis,
                                    TimeUnit.MILLISECONDS);
                }
                Connections standby = start(program).connections();
                trial.put(Figure.SERVING, secondsSince(start));
                // Hashes can be compared only when the standby has copied the last compaction.
                timer.shutdown();
                // A hash blocks the writes of etcd.
                trial.reportRate(load.stop());
                awaitEqualHashes(standby);
                trial.put(Figure.EQUAL, secondsSince(start));
                add("catch-up", trial.put(Figure.COMPACTIONS, compactions.get()));
                return standby;
            }
        }

        private void compact(AtomicInteger compactions) {
            try {
                var request = CompactionRequest.newBuilder().setRevision(source.revision(TIMEOUT));
                var _ = source.kv(TIMEOUT).compact(request.build());
                compactions.incrementAndGet();
            } catch (StatusRuntimeException failure) {
                results.report("a compaction has failed: " + failure.getMessage());
            }
        }

        /// A watcher has to get all events, which it would not from a standby that took a new
        /// snapshot.
        private void delete(Connections standby, KeyGenerator deleted) throws InterruptedException {
            try (var watcher = watch(standby, deleted, _ -> {})) {
                fill(deleted);
                watcher.awaitEvents(deletedKeys, TIMEOUT);
                long start = System.nanoTime();
                long count = source.delete(deleted, 0, deletedKeys, TIMEOUT);
                Trial trial = trial().put(Figure.ACKNOWLEDGED, secondsSince(start));
                watcher.awaitEvents(2L * deletedKeys, TIMEOUT);
                trial.put(Figure.ARRIVED, secondsSince(start));
                add(String.format(Locale.ROOT, "deletion of %,d keys", count), trial);
            }
        }

        private void awaitEqualHashes(Connections standby)
                throws IOException, InterruptedException {
            if (!Polling.until(TIMEOUT, HASH_INTERVAL, () -> compareHashes(standby))) {
                throw new IOException("the hashes could not be compared for ten minutes");
            }
        }

        /// @return false if they can't be compared yet
        private boolean compareHashes(Connections standby) throws IOException {
            try {
                long revision = standby.revision(TIMEOUT);
                HashKVResponse copy = hash(standby, revision);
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
    }

    private static WatchStreams watch(Connections store, KeyGenerator keys, LongConsumer revisions)
            throws InterruptedException {
        var request = WatchStreams.ofPrefix(keys).setFragment(false).build();
        return WatchStreams.single(store, request, false, revisions);
    }

    private static HashKVResponse hash(Connections store, long revision) {
        var request = HashKVRequest.newBuilder().setRevision(revision).build();
        return store.maintenance(TIMEOUT).hashKV(request);
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
