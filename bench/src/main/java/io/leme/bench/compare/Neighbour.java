package io.leme.bench.compare;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.leme.testbed.load.Connections;
import io.leme.testbed.load.GrpcLoad;
import io.leme.testbed.load.KeyGenerator;
import io.leme.testbed.load.Load;
import io.leme.testbed.load.Loads;
import io.leme.wire.rpc.DeleteRangeRequest;
import io.leme.wire.rpc.KVGrpc;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.RequestOp;
import io.leme.wire.rpc.TxnRequest;
import io.leme.wire.rpc.WatchCreateRequest;
import io.leme.wire.rpc.WatchGrpc;
import io.leme.wire.rpc.WatchRequest;
import io.leme.wire.rpc.WatchResponse;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The job of a heavy client, which each of its callers repeats.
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
        for (Neighbour each : values()) {
            if (each.word().equals(word)) {
                return each;
            }
        }
        List<String> known = Stream.of(values()).map(Neighbour::word).toList();
        throw new IllegalArgumentException("a neighbour is one of " + known + ", not " + word);
    }

    /// Writes what the job reads, and returns its call.
    GrpcLoad.Caller prepare(Connections connections) throws InterruptedException {
        return switch (this) {
            case NOBODY -> (_, _, _) -> {};
            case QUEUE -> range(emptiedQueue(connections).setLimit(1));
            case OLDEST -> range(oldest(connections));
            case NAMES -> range(bulk(connections).setKeysOnly(true));
            case LOCKS -> {
                var put = Loads.putRequest(OWN_KEY.at(0), ByteString.EMPTY);
                var txn =
                        TxnRequest.newBuilder()
                                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                                .addSuccess(
                                        RequestOp.newBuilder().setRequestRange(oldest(connections)))
                                .build();
                yield Loads.unparsed(KVGrpc.getTxnMethod(), _ -> txn);
            }
            case LARGE_PUTS -> {
                var keys = KeyGenerator.ofObjects("/large/", 200, 500_000);
                yield Loads.unparsed(
                        KVGrpc.getPutMethod(), i -> Loads.putRequest(keys.key(i), keys.value(i)));
            }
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

    private static RangeRequest.Builder bulk(Connections connections) throws InterruptedException {
        var keys = KeyGenerator.ofObjects("/bulk/", 10_000, 1000);
        Loads.putAll(connections, keys);
        return Loads.all(keys);
    }

    private static RangeRequest.Builder oldest(Connections connections)
            throws InterruptedException {
        return bulk(connections)
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .setLimit(1);
    }

    private static RangeRequest.Builder emptiedQueue(Connections connections)
            throws InterruptedException {
        var keys = new KeyGenerator("/queue/", 100_001, 20);
        Loads.putAll(connections, keys);
        var allButLast =
                DeleteRangeRequest.newBuilder()
                        .setKey(keys.at(0))
                        .setRangeEnd(keys.at(keys.count() - 1));
        var _ = connections.kv(TIMEOUT).deleteRange(allButLast.build());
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
