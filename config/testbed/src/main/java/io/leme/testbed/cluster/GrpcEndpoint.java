package io.leme.testbed.cluster;

import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.leme.testbed.load.Connections;
import java.time.Duration;

/// Where clients use etcd's API: a member, or one namespace of a gateway.
///
/// Thread-safe.
public final class GrpcEndpoint {
    private static final Duration RECONNECT_INTERVAL = Duration.ofMillis(100);

    private final String name;
    private final Connections connection;
    private final Channel channel;
    private volatile long reconnectedNanos = System.nanoTime();

    /// @param connection stays the caller's to close
    /// @param interceptors of each call, such as for credentials
    public GrpcEndpoint(String name, Connections connection, ClientInterceptor... interceptors) {
        this.name = name;
        this.connection = connection;
        this.channel = ClientInterceptors.intercept(connection.get(0), interceptors);
    }

    public String name() {
        return name;
    }

    /// The connection that all clients share. No fault of the network affects it.
    public Channel channel() {
        return channel;
    }

    /// A lost connection is opened again after a failure, sooner than by gRPC's growing backoff.
    public <Q, R> CallOutcome<R> call(MethodDescriptor<Q, R> method, Q request, Duration deadline) {
        CallOutcome<R> outcome = CallOutcome.of(channel, method, request, deadline);
        long now = System.nanoTime();
        if (!outcome.isAnswered() && now - reconnectedNanos > RECONNECT_INTERVAL.toNanos()) {
            reconnectedNanos = now;
            connection.reconnect();
        }
        return outcome;
    }

    @Override
    public String toString() {
        return name;
    }
}
