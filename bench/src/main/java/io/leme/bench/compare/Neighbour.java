package io.leme.bench.compare;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.leme.common.lifecycle.Closer;
import io.leme.testbed.http.WatchStreams;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.MaintenanceGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.SnapshotRequest;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// The job of a heavy client, which each of its callers repeats on a store with 100,000 keys of 1
/// KB.
public enum Neighbour {
    NOBODY(0),
    /// Reads the first key after 100,000 that were deleted and compacted.
    QUEUE(32),
    /// Reads the oldest of 10,000 keys, as locks and elections do.
    OLDEST(32),
    /// Puts a key and reads the oldest of 10,000 keys in one transaction, like etcd's mutex.
    LOCKS(32),
    /// Reads 10,000 keys without their values.
    NAMES(32),
    /// Reads the first 500 of all keys, and so has them counted.
    PAGES(32),
    /// Reads 10,000 keys with their values.
    LISTS(8),
    /// Downloads a snapshot.
    SNAPSHOTS(1),
    /// Puts a key with a new lease of two seconds, which then expires.
    LEASES(256),
    /// Puts small values under 20,000 watchers of different prefixes. Each put matches one.
    PREFIXES(64),
    /// Puts values of 256 bytes.
    SMALL_PUTS(3000),
    /// Puts values of 500 KB.
    LARGE_PUTS(64),
    /// Watches one key from 20,000 changes back, until its event arrives.
    RESUMES(300);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final KeyGenerator OWN_KEY = new KeyGenerator("/neighbour/", 1, 0);

    final int callers;

    Neighbour(int callers) {
        this.callers = callers;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static Neighbour of(String word) {
        List<String> known = Stream.of(values()).map(Neighbour::word).toList();
        if (!known.contains(word)) {
            throw new IllegalArgumentException("a neighbour is one of " + known + ", not " + word);
        }
        return values()[known.indexOf(word)];
    }

    /// Writes what the job reads, and returns its call.
    ///
    /// @param closer receives the job's watchers
    GrpcLoad.Caller prepare(Connections connections, Closer closer) throws InterruptedException {
        var bulk = KeyGenerator.ofObjects("/bulk/", 100_000, 1000);
        var count = Loads.all(bulk).setCountOnly(true).build();
        if (connections.kv(TIMEOUT).range(count).getCount() < bulk.count()) {
            Loads.putAll(connections, bulk);
        }
        RangeRequest.Builder some = Loads.all(bulk).setRangeEnd(bulk.at(10_000));
        var oldest =
                some.clone()
                        .setSortTarget(RangeRequest.SortTarget.CREATE)
                        .setSortOrder(RangeRequest.SortOrder.ASCEND)
                        .setLimit(1);
        var small = KeyGenerator.ofObjects("/small/", 200, 256);
        return switch (this) {
            case NOBODY -> (_, _, _) -> {};
            case QUEUE -> range(emptiedQueue(connections).setLimit(1));
            case OLDEST -> range(oldest);
            case LOCKS -> {
                var txn =
                        TxnRequest.newBuilder()
                                .addSuccess(RequestOp.newBuilder().setRequestPut(OWN_KEY.put(0)))
                                .addSuccess(RequestOp.newBuilder().setRequestRange(oldest))
                                .build();
                yield Loads.unparsed(KVGrpc.getTxnMethod(), _ -> txn);
            }
            case NAMES -> range(some.setKeysOnly(true));
            case PAGES -> range(Loads.all(bulk).setLimit(500));
            case LISTS -> range(some);
            case SNAPSHOTS ->
                    Loads.unparsed(
                            MaintenanceGrpc.getSnapshotMethod(),
                            _ -> SnapshotRequest.getDefaultInstance());
            case LEASES -> Loads::putWithNewLease;
            case PREFIXES -> {
                var watch = WatchCreateRequest.newBuilder();
                IntFunction<WatchCreateRequest> ofPrefix =
                        i -> watch.setKey(small.at(i)).setRangeEnd(small.at(i + 1)).build();
                closer.add(WatchStreams.watch(connections, 20_000, ofPrefix));
                yield puts(small);
            }
            case SMALL_PUTS -> puts(small);
            case LARGE_PUTS -> puts(KeyGenerator.ofObjects("/large/", 200, 500_000));
            case RESUMES -> {
                var create =
                        WatchCreateRequest.newBuilder()
                                .setKey(OWN_KEY.at(0))
                                .setStartRevision(connections.revision(TIMEOUT) + 1);
                Loads.putAll(connections, KeyGenerator.ofObjects("/changes/", 20_000, 1000));
                Loads.putAll(connections, OWN_KEY);
                var request = WatchRequest.newBuilder().setCreateRequest(create).build();
                yield (channel, _, done) -> watchUntilEvent(channel, request, done);
            }
        };
    }

    private static GrpcLoad.Caller range(RangeRequest.Builder builder) {
        RangeRequest request = builder.build();
        return Loads.unparsed(KVGrpc.getRangeMethod(), _ -> request);
    }

    private static GrpcLoad.Caller puts(KeyGenerator keys) {
        return Loads.unparsed(KVGrpc.getPutMethod(), keys::put);
    }

    private static RangeRequest.Builder emptiedQueue(Connections connections)
            throws InterruptedException {
        var keys = new KeyGenerator("/queue/", 100_001, 20);
        Loads.putAll(connections, keys);
        var _ = connections.delete(keys, 0, keys.count() - 1, TIMEOUT);
        // A compaction keeps the deletions of its own revision.
        Loads.putAll(connections, OWN_KEY);
        connections.compact(connections.revision(TIMEOUT), TIMEOUT);
        return Loads.all(keys);
    }

    private static void watchUntilEvent(Channel channel, WatchRequest request, Load.Done done) {
        var call = channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    private boolean received;

                    @Override
                    public void onMessage(WatchResponse response) {
                        received |= response.getEventsCount() > 0;
                        if (received || response.getCanceled()) {
                            call.cancel(response.getCancelReason(), null);
                        }
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (received) {
                            done.succeeded();
                        } else {
                            done.failed(status.asException());
                        }
                    }
                },
                new Metadata());
        call.sendMessage(request);
        call.request(Integer.MAX_VALUE);
    }
}
