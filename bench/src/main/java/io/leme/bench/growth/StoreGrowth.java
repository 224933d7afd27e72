package io.leme.bench.growth;

import static io.leme.bench.growth.GrowthRow.Scaling.WORK;
import static io.leme.bench.growth.GrowthRow.bystanders;
import static io.leme.bench.growth.TimedOperation.check;
import static io.leme.bench.growth.TimedOperation.checkCount;
import static io.leme.bench.growth.TimedOperation.time;

import com.google.protobuf.ByteString;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.cluster.DataDirectory;
import io.leme.testbed.cluster.LocalCluster;
import io.leme.testbed.cluster.ServerProgram;
import io.leme.testbed.http.WatchStreams;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.FixedCountRun;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.LeaseGrantRequest;
import io.leme.wire.rpc.LeaseGrpc;
import io.leme.wire.rpc.LeaseLeasesRequest;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.PutRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RangeResponse;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/// The rows of a store, each on a cluster of one member.
public record StoreGrowth(Connections connections, Closer closer) {
    public static final List<GrowthRow<StoreGrowth>> ROWS =
            List.of(
                    bystanders("put", 20_000, "keys", StoreGrowth::put),
                    new GrowthRow<>("watch", WORK, 500, "watchers", StoreGrowth::watch),
                    bystanders("other-watches", 2000, "watchers", StoreGrowth::otherWatches),
                    new GrowthRow<>("catch-up", WORK, 1000, "watchers", StoreGrowth::catchUp),
                    bystanders("prev-kv", 5000, "bytes", StoreGrowth::prevKv),
                    bystanders("deleted-keys", 10_000, "keys", StoreGrowth::deletedKeys),
                    bystanders("descending", 10_000, "keys", StoreGrowth::descending),
                    bystanders("old-count", 10_000, "keys", StoreGrowth::oldCount),
                    bystanders("range-after-write", 3000, "keys", StoreGrowth::rangeAfterWrite),
                    bystanders("lease-listing", 3000, "leases", StoreGrowth::leaseListing),
                    new GrowthRow<>("snapshot", WORK, 5000, "keys", StoreGrowth::snapshot),
                    new GrowthRow<>(
                            "delete-prefix", WORK, 1500, "keys", StoreGrowth::deletePrefix));

    private static final String PREFIX = "growth/";
    private static final KeyGenerator FEW_KEYS = new KeyGenerator(PREFIX, 100, 100);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /// Puts are concurrent, because the sync of a lone one would hide its other costs.
    private static final int IN_FLIGHT = 64;

    private static final int PUTS = 500;
    private static final int FEW_PUTS = 20;
    private static final int WARM_UP_REQUESTS = 1000;

    /// The wait after large puts, so that their background work does not slow the timed request.
    private static final Duration BACKGROUND_WORK = Duration.ofMillis(300);

    /// Runs a program in temporary directories below `parent`.
    public static GrowthRun.Contender<StoreGrowth> contender(ServerProgram program, Path parent) {
        ServerProgram roomy = program.with("--quota-backend-bytes=" + (8L << 30));
        return new GrowthRun.Contender<>(
                program.title(),
                false,
                closer -> {
                    Path data = closer.add(DataDirectory.create(parent)).path();
                    var cluster =
                            closer.add(
                                    LocalCluster.start(roomy, 1, data, LocalCluster.Network.PLAIN));
                    closer.add("member", () -> cluster.members().getFirst().kill());
                    return new StoreGrowth(
                            closer.add(Connections.open(cluster.target(), 2)), closer);
                });
    }

    private TimedOperation put(int size) throws InterruptedException {
        Load puts = Loads.put(connections, fill(size, 100));
        return () -> {
            long before = revision();
            Load next = GrpcLoad.of(connections, (_, i, done) -> puts.start(0, before + i, done));
            long nanos = time(() -> send(next, PUTS));
            checkCount("revisions", revision() - before, PUTS);
            return nanos;
        };
    }

    private TimedOperation watch(int size) throws InterruptedException {
        return putsWithEvents(FEW_PUTS, size, size, _ -> WatchStreams.ofPrefix(FEW_KEYS).build());
    }

    private TimedOperation otherWatches(int size) throws InterruptedException {
        return putsWithEvents(
                PUTS,
                size + 1,
                1,
                i -> (i == 0 ? WatchStreams.ofPrefix(FEW_KEYS) : otherWatch(i)).build());
    }

    private TimedOperation putsWithEvents(
            int puts, int watchers, int matching, IntFunction<WatchCreateRequest> requests)
            throws InterruptedException {
        var events = closer.add(WatchStreams.watch(connections, watchers, requests));
        return () ->
                time(() -> {
                    send(Loads.put(connections, FEW_KEYS), puts);
                    events.take((long) puts * matching);
                });
    }

    /// Returns a watch of a prefix that sorts among the written keys but matches none of them.
    private static WatchCreateRequest.Builder otherWatch(int number) {
        String prefix = FEW_KEYS.key(number).toStringUtf8() + "/" + number + "/";
        return WatchStreams.ofPrefix(new KeyGenerator(prefix, 1, 0));
    }

    /// The history grows with the watchers, so that a scan for each group of them is quadratic.
    private TimedOperation catchUp(int size) throws InterruptedException {
        int keysPerWatcher = 5;
        KeyGenerator keys = fill(keysPerWatcher * size, 1000);
        var request = WatchCreateRequest.newBuilder().setStartRevision(1);
        return () ->
                time(() -> {
                    try (var events =
                            WatchStreams.watch(
                                    connections,
                                    size,
                                    i -> request.setKey(keys.at(keysPerWatcher * i)).build())) {
                        events.take(size);
                    }
                });
    }

    /// Times puts that overwrite values of `size` bytes, while a watcher of other keys asks for
    /// previous values.
    private TimedOperation prevKv(int size) throws InterruptedException {
        var events =
                closer.add(
                        WatchStreams.watch(
                                connections, 1, i -> otherWatch(i).setPrevKv(true).build()));
        Load large = Loads.put(connections, KeyGenerator.ofObjects(PREFIX, FEW_KEYS.count(), size));
        // Warms up the timed request, because the rounds send too few for the JVM to compile it.
        for (int i = 0; i < WARM_UP_REQUESTS; i++) {
            Loads.putAll(connections, FEW_KEYS);
        }
        return () -> {
            send(large, FEW_KEYS.count());
            Thread.sleep(BACKGROUND_WORK);
            // This put is not timed, because group commit delays the first write after a burst.
            Loads.putAll(connections, new KeyGenerator("other/", 1, 0));
            long nanos = time(() -> Loads.putAll(connections, FEW_KEYS));
            var first = connections.kv(TIMEOUT).range(Loads.all(FEW_KEYS).setLimit(1).build());
            check(
                    first.getKvsList().stream()
                            .anyMatch(kv -> kv.getValue().equals(FEW_KEYS.value(0))),
                    "a value was not overwritten");
            events.take(0);
            return nanos;
        };
    }

    /// Compacts half of the deleted keys, because a store may be slow in either state.
    private TimedOperation deletedKeys(int size) throws InterruptedException {
        KeyGenerator keys = fill(size + 1, 20);
        delete(keys, 0, size / 2);
        // The put advances the revision, because a compaction keeps the deletions of its own
        // revision.
        Loads.putAll(connections, new KeyGenerator("other/", 1, 0));
        connections.compact(revision(), TIMEOUT);
        delete(keys, size / 2, size);
        return range(Loads.all(keys).setLimit(1), 1, List.of(keys.at(size)));
    }

    private TimedOperation descending(int size) throws InterruptedException {
        KeyGenerator keys = fill(size, 100);
        var last = IntStream.rangeClosed(1, 10).mapToObj(i -> keys.at(size - i)).toList();
        var request = Loads.all(keys).setSortOrder(RangeRequest.SortOrder.DESCEND);
        return range(request.setLimit(last.size()), size, last);
    }

    private TimedOperation oldCount(int size) throws InterruptedException {
        KeyGenerator keys = fill(size, 100);
        var request = Loads.all(keys).setCountOnly(true).setRevision(revision());
        send(Loads.put(connections, keys), 50);
        delete(keys, 0, 50);
        return range(request, size, List.of());
    }

    private TimedOperation rangeAfterWrite(int size) throws InterruptedException {
        KeyGenerator keys = fill(size, 20);
        var first = range(Loads.all(keys).setRangeEnd(keys.at(1)), 1, List.of(keys.at(0)));
        return () -> {
            send(Loads.put(connections, keys), 1);
            return first.nanos();
        };
    }

    private TimedOperation leaseListing(int size) throws InterruptedException {
        send(
                GrpcLoad.of(
                        connections,
                        LeaseGrpc.getLeaseGrantMethod(),
                        i -> LeaseGrantRequest.newBuilder().setID(i + 1).setTTL(86_400).build()),
                size);
        var put = PutRequest.newBuilder().setKey(FEW_KEYS.at(0)).setLease(1).build();
        Load puts = GrpcLoad.of(connections, KVGrpc.getPutMethod(), _ -> put);
        var lister = closer.add(Executors.newSingleThreadExecutor());
        return () -> {
            var done = new AtomicBoolean();
            var listing = CompletableFuture.runAsync(() -> listLeases(size, done), lister);
            try {
                return time(() -> FixedCountRun.of(puts, FEW_PUTS, 1).require("a put"));
            } finally {
                done.set(true);
                listing.join();
            }
        };
    }

    private void listLeases(int count, AtomicBoolean done) {
        var leases = LeaseGrpc.newBlockingStub(connections.get(1)).withDeadlineAfter(TIMEOUT);
        do {
            var all = leases.leaseLeases(LeaseLeasesRequest.getDefaultInstance());
            checkCount("leases", all.getLeasesCount(), count);
        } while (!done.get());
    }

    private TimedOperation snapshot(int size) throws InterruptedException {
        int valueBytes = 1000;
        var _ = fill(size, valueBytes);
        var bytes = new AtomicLong();
        Load snapshots =
                GrpcLoad.of(
                        connections,
                        MaintenanceGrpc.getSnapshotMethod(),
                        _ -> SnapshotRequest.getDefaultInstance(),
                        part -> bytes.addAndGet(part.getBlob().size()));
        return () ->
                time(() -> {
                    send(snapshots, 1);
                    check(
                            bytes.getAndSet(0) > (long) size * valueBytes / 2,
                            "a snapshot is too small");
                });
    }

    private TimedOperation deletePrefix(int size) {
        var keys = KeyGenerator.withDifferentValues(PREFIX, size, 10_000);
        return () -> {
            Loads.putAll(connections, keys);
            long nanos = time(() -> delete(keys, 0, size));
            var _ = range(Loads.all(keys), 0, List.of()).nanos();
            return nanos;
        };
    }

    private KeyGenerator fill(int count, int valueBytes) throws InterruptedException {
        var keys = KeyGenerator.withDifferentValues(PREFIX, count, valueBytes);
        Loads.putAll(connections, keys);
        return keys;
    }

    private TimedOperation range(RangeRequest.Builder request, int count, List<ByteString> keys) {
        return () ->
                time(() -> {
                    RangeResponse answer = connections.kv(TIMEOUT).range(request.build());
                    checkCount("keys", answer.getCount(), count);
                    var found = answer.getKvsList().stream().map(kv -> kv.getKey()).toList();
                    check(found.equals(keys), "a range has the wrong keys");
                });
    }

    private void delete(KeyGenerator keys, int from, int end) {
        checkCount("deleted keys", connections.delete(keys, from, end, TIMEOUT), end - from);
    }

    private static void send(Load load, int count) throws InterruptedException {
        FixedCountRun.of(load, count, IN_FLIGHT).require("a request");
    }

    private long revision() {
        return connections.revision(TIMEOUT);
    }
}
