package io.leme.client;

import io.leme.client.auth.Auth;
import io.leme.client.config.ClientSettings;
import io.leme.client.grpc.GrpcAuth;
import io.leme.client.grpc.GrpcCluster;
import io.leme.client.grpc.GrpcHistory;
import io.leme.client.grpc.GrpcKv;
import io.leme.client.grpc.GrpcLeases;
import io.leme.client.grpc.GrpcMaintenance;
import io.leme.client.grpc.GrpcTop;
import io.leme.client.grpc.channel.ClientContext;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.grpc.stream.GrpcWatches;
import io.leme.client.grpc.stream.KeepAliveStream;
import io.leme.client.history.History;
import io.leme.client.kv.Kv;
import io.leme.client.maintenance.Cluster;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.top.Top;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Creates, connects and closes the parts of one client.
record ConnectedClient(
        UnaryCalls calls,
        Kv kv,
        GrpcWatches watches,
        GrpcLeases leases,
        Maintenance maintenance,
        Cluster cluster,
        Auth auth,
        History history,
        Top top)
        implements LemeClient {
    /// @throws IllegalArgumentException if TLS files can't be read
    static LemeClient open(
            ClientSettings settings,
            int requestConnections,
            @Nullable Callable<String> password,
            LongSupplier nanoTime) {
        var context = new ClientContext(settings, requestConnections, password, nanoTime);
        var calls = new UnaryCalls(context, settings.timing().requestTimeout());
        var kv = new GrpcKv(calls);
        return new ConnectedClient(
                calls,
                kv,
                new GrpcWatches(context, kv, settings.watchBufferBytes()),
                new GrpcLeases(calls, new KeepAliveStream(context, calls.requestTimeout())),
                new GrpcMaintenance(calls),
                new GrpcCluster(calls),
                new GrpcAuth(calls),
                new GrpcHistory(calls),
                new GrpcTop(calls));
    }

    @Override
    public Duration requestTimeout() {
        return calls.requestTimeout();
    }

    @Override
    public void close() {
        calls.close();
        watches.close();
        leases.close();
        calls.context().close();
    }
}
