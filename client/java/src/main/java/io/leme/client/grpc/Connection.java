package io.leme.client.grpc;

import io.leme.client.auth.Auth;
import io.leme.client.config.ClientSettings;
import io.leme.client.grpc.channel.CallKind;
import io.leme.client.grpc.channel.ClientContext;
import io.leme.client.grpc.channel.UnaryCalls;
import io.leme.client.grpc.convert.HistoryConverter;
import io.leme.client.grpc.stream.GrpcWatches;
import io.leme.client.grpc.stream.KeepAliveStream;
import io.leme.client.history.ChangesPage;
import io.leme.client.history.ChangesQuery;
import io.leme.client.history.History;
import io.leme.client.history.Location;
import io.leme.client.history.Locator;
import io.leme.client.kv.Kv;
import io.leme.client.lease.Leases;
import io.leme.client.maintenance.Cluster;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.top.Top;
import io.leme.client.watch.Watches;
import io.leme.wire.history.HistoryGrpc;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/// Creates, connects and closes the parts of one client.
public final class Connection implements AutoCloseable {
    private final ClientContext context;
    private final UnaryCalls calls;
    private final GrpcWatches watches;
    private final GrpcLeases leases;
    private final Kv kv;
    private final Maintenance maintenance;
    private final Cluster cluster;
    private final Auth auth;

    private Connection(ClientSettings settings, ClientContext context) {
        this.context = context;
        this.calls = new UnaryCalls(context, settings.timing().requestTimeout());
        this.kv = new GrpcKv(calls);
        this.watches = new GrpcWatches(context, kv, settings.watchBufferBytes());
        this.leases = new GrpcLeases(calls, new KeepAliveStream(context, calls.requestTimeout()));
        this.maintenance = new GrpcMaintenance(calls);
        this.cluster = new GrpcCluster(calls);
        this.auth = new GrpcAuth(calls);
    }

    /// @throws IllegalArgumentException if TLS files can't be read
    public static Connection open(ClientSettings settings, LongSupplier nanoTime) {
        return new Connection(settings, ClientContext.open(settings, nanoTime));
    }

    public Kv kv() {
        return kv;
    }

    public Watches watches() {
        return watches;
    }

    public Leases leases() {
        return leases;
    }

    public Maintenance maintenance() {
        return maintenance;
    }

    public Cluster cluster() {
        return cluster;
    }

    public Auth auth() {
        return auth;
    }

    public History history() {
        return new GrpcHistory(calls);
    }

    public Top top() {
        return new GrpcTop(calls);
    }

    @Override
    public void close() {
        calls.close();
        watches.close();
        leases.close();
        context.close();
    }

    /// Implements [History] on Leme's service of that name.
    record GrpcHistory(UnaryCalls calls) implements History {
        @Override
        public CompletableFuture<Location> locateAsync(Locator locator) {
            return calls.call(
                    HistoryGrpc.getLocateMethod(),
                    HistoryConverter.request(locator),
                    CallKind.READ,
                    HistoryConverter::location);
        }

        @Override
        public CompletableFuture<ChangesPage> changesAsync(ChangesQuery query) {
            return calls.call(
                    HistoryGrpc.getChangesMethod(),
                    HistoryConverter.request(query),
                    CallKind.READ,
                    HistoryConverter::page);
        }
    }
}
