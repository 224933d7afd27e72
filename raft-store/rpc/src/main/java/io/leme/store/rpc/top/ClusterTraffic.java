package io.leme.store.rpc.top;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.leme.common.top.KeyGrouping;
import io.leme.common.top.Traffic;
import io.leme.common.top.TrafficMeter;
import io.leme.store.consensus.PeerCalls;
import io.leme.store.service.BoundedExecutor;
import io.leme.wire.top.TopRequest;
import io.leme.wire.top.TopResponse;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Sums the traffic of all members, and reports this member's traffic to the others. Threads: any.
public final class ClusterTraffic {
    private static final byte TRAFFIC = 40;

    /// A member that is down delays each answer by at most this time.
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final TrafficMeter meter;
    private final PeerCalls peers;
    private final Supplier<List<Long>> others;
    private final BoundedExecutor reads;

    /// @param missing the members that have not answered
    record Sum(Traffic traffic, List<Long> missing) {}

    /// @param others the ids of the other members
    public ClusterTraffic(
            TrafficMeter meter,
            PeerCalls peers,
            Supplier<List<Long>> others,
            BoundedExecutor reads) {
        this.meter = meter;
        this.peers = peers;
        this.others = others;
        this.reads = reads;
        peers.serve(TRAFFIC, call -> reads.submit(() -> reply(call)));
    }

    private byte[] reply(byte[] call) {
        TopRequest request = parse(TopRequest.parser(), call);
        var grouping = new KeyGrouping(TopMessages.text(request.getPrefix()), request.getDepth());
        return TopMessages.response(meter.read(grouping), true).build().toByteArray();
    }

    /// Completes on a thread for reads.
    CompletableFuture<Sum> read(KeyGrouping grouping) {
        byte[] call =
                TopRequest.newBuilder()
                        .setPrefix(ByteString.copyFrom(KeyGrouping.bytes(grouping.prefix())))
                        .setDepth(grouping.depth())
                        .build()
                        .toByteArray();
        Map<Long, CompletableFuture<byte[]>> replies = new LinkedHashMap<>();
        others.get().forEach(id -> replies.put(id, peers.call(id, TRAFFIC, call, TIMEOUT)));
        return CompletableFuture.allOf(replies.values().toArray(CompletableFuture<?>[]::new))
                .exceptionally(_ -> null)
                .thenCompose(_ -> reads.submit(() -> sum(meter.read(grouping), replies)));
    }

    private static Sum sum(Traffic own, Map<Long, CompletableFuture<byte[]>> replies) {
        Traffic sum = own;
        List<Long> missing = new ArrayList<>();
        for (var reply : replies.entrySet()) {
            if (reply.getValue().isCompletedExceptionally()) {
                missing.add(reply.getKey());
            } else {
                byte[] bytes = reply.getValue().resultNow();
                sum = sum.plus(TopMessages.traffic(parse(TopResponse.parser(), bytes)));
            }
        }
        return new Sum(sum, missing);
    }

    private static <T> T parse(Parser<T> parser, byte[] bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException malformed) {
            throw new UncheckedIOException(malformed);
        }
    }
}
