package io.leme.client.grpc.channel;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.leme.client.config.Endpoint;
import io.leme.wire.history.ChangesRequest;
import io.leme.wire.rpc.RangeRequest;
import io.leme.wire.rpc.TxnRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The channels to one endpoint. Each connects when it is first used.
public final class EndpointChannel {
    /// The most that a stream of [#relayChannel] buffers while it is not read. gRPC's own window
    /// grows to megabytes.
    public static final int RELAY_WINDOW_BYTES = 256 * 1024;

    private final int index;
    private final Endpoint endpoint;
    private final boolean plaintext;
    private final Lanes lanes;
    private final AtomicInteger nextRequest = new AtomicInteger();
    private final OpenCalls calls;
    private final LongSupplier nanoTime;
    private final AtomicLong lastReconnectNanos;
    private volatile boolean avoided;

    /// The channels for each kind of traffic, which may all be the same.
    record Lanes(
            List<ManagedChannel> requests,
            ManagedChannel ranges,
            ManagedChannel watches,
            ManagedChannel relays) {
        static Lanes shared(ManagedChannel only) {
            return new Lanes(List.of(only), only, only, only);
        }

        Stream<ManagedChannel> all() {
            return Stream.concat(requests.stream(), Stream.of(ranges, watches, relays)).distinct();
        }
    }

    /// @param index position in the [EndpointPool]
    EndpointChannel(
            int index,
            Endpoint endpoint,
            boolean plaintext,
            Lanes lanes,
            OpenCalls calls,
            LongSupplier nanoTime) {
        this.index = index;
        this.endpoint = endpoint;
        this.plaintext = plaintext;
        this.lanes = lanes;
        this.calls = calls;
        this.nanoTime = nanoTime;
        this.lastReconnectNanos = new AtomicLong(nanoTime.getAsLong());
    }

    int index() {
        return index;
    }

    public Endpoint endpoint() {
        return endpoint;
    }

    boolean isPlaintext() {
        return plaintext;
    }

    /// Returns the main channel, which carries probes, lease renewals and requests.
    public ManagedChannel channel() {
        return lanes.requests().get(0);
    }

    public ManagedChannel watchChannel() {
        return lanes.watches();
    }

    /// For many watch streams, each of which is read only as fast as a client of the caller reads.
    public ManagedChannel relayChannel() {
        return lanes.relays();
    }

    /// Falls back on the main channel, because a member may refuse further connections.
    ManagedChannel channelFor(Object request) {
        List<ManagedChannel> requests = lanes.requests();
        int turn = requests.size() == 1 ? 0 : nextRequest.getAndIncrement();
        ManagedChannel chosen =
                readsRange(request)
                        ? lanes.ranges()
                        : requests.get(Math.floorMod(turn, requests.size()));
        if (hasFailed(chosen)) {
            reconnect(EndpointPool.RECONNECT_ONE_INTERVAL);
            return channel();
        }
        return chosen;
    }

    private static boolean readsRange(Object request) {
        if (request instanceof TxnRequest txn) {
            return txn.getSuccessCount() > 0 && readsRange(txn.getSuccess(0).getRequestRange());
        }
        return request instanceof ChangesRequest
                || (request instanceof RangeRequest range && !range.getRangeEnd().isEmpty());
    }

    Stream<ManagedChannel> channels() {
        return lanes.all();
    }

    public OpenCalls calls() {
        return calls;
    }

    /// Whether the [EndpointMonitor] has found that other members do better.
    boolean isAvoided() {
        return avoided;
    }

    void setAvoided(boolean avoided) {
        this.avoided = avoided;
    }

    /// False if the last attempt to connect failed.
    boolean looksReachable() {
        return !hasFailed(channel()) && !hasFailed(lanes.watches()) && !hasFailed(lanes.relays());
    }

    private static boolean hasFailed(ManagedChannel channel) {
        return channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE;
    }

    /// Connects at once, because gRPC's own backoff grows to minutes. Does so at most once per
    /// interval, however many callers ask for it.
    void reconnect(Duration interval) {
        long now = nanoTime.getAsLong();
        long last = lastReconnectNanos.get();
        if (now - last >= interval.toNanos() && lastReconnectNanos.compareAndSet(last, now)) {
            channels().forEach(ManagedChannel::resetConnectBackoff);
        }
    }

    @Override
    public String toString() {
        return endpoint.toString();
    }
}
