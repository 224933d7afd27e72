package io.leme.client;

import io.leme.client.auth.Auth;
import io.leme.client.grpc.Connection;
import io.leme.client.history.History;
import io.leme.client.kv.Kv;
import io.leme.client.lease.Leases;
import io.leme.client.maintenance.Cluster;
import io.leme.client.maintenance.Maintenance;
import io.leme.client.top.Top;
import io.leme.client.watch.Watches;

/// Implements [LemeClient] on a gRPC [Connection].
record ConnectedClient(Connection connection) implements LemeClient {
    @Override
    public Kv kv() {
        return connection.kv();
    }

    @Override
    public Watches watches() {
        return connection.watches();
    }

    @Override
    public Leases leases() {
        return connection.leases();
    }

    @Override
    public Maintenance maintenance() {
        return connection.maintenance();
    }

    @Override
    public Cluster cluster() {
        return connection.cluster();
    }

    @Override
    public Auth auth() {
        return connection.auth();
    }

    @Override
    public History history() {
        return connection.history();
    }

    @Override
    public Top top() {
        return connection.top();
    }

    @Override
    public void close() {
        connection.close();
    }
}
