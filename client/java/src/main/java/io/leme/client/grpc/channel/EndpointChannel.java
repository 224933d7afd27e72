package io.leme.client.grpc.channel;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.leme.client.config.Endpoint;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/// Channel to one endpoint. It connects when it is first used.
public final class EndpointChannel {
    private final int index;
    private final Endpoint endpoint;
    private final boolean plaintext;
    private final ManagedChannel channel;
    private final OpenCalls calls;
    private final LongSupplier nanoTime;
    private final AtomicLong lastReconnectNanos;
    private volatile boolean avoided;

    /// @param index position in the [EndpointPool]
    EndpointChannel(
            int index,
            Endpoint endpoint,
            boolean plaintext,
            ManagedChannel channel,
            OpenCalls calls,
            LongSupplier nanoTime) {
        this.index = index;
        this.endpoint = endpoint;
        this.plaintext = plaintext;
        this.channel = channel;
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

    public ManagedChannel channel() {
        return channel;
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
        return channel.getState(false) != ConnectivityState.TRANSIENT_FAILURE;
    }

    /// Connects at once, because gRPC's own backoff grows to minutes. Does so at most once per
    /// interval, however many callers ask for it.
    void reconnect(Duration interval) {
        long now = nanoTime.getAsLong();
        long last = lastReconnectNanos.get();
        if (now - last >= interval.toNanos() && lastReconnectNanos.compareAndSet(last, now)) {
            channel.resetConnectBackoff();
        }
    }

    @Override
    public String toString() {
        return endpoint.toString();
    }
}
