package io.leme.bench.gateway;

import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.HttpConnector;
import io.leme.bench.load.Measurement;
import java.io.IOException;
import java.util.function.Consumer;

/// Connections to an API server, and a namespace for the loads of one run. Both end with it.
///
/// @param connector opens more connections to the same server
/// @param problems receives what failed at the end, when the results are known already
public record LoadSession(
        ApiServer server,
        HttpConnector connector,
        HttpConnections connections,
        BenchNamespace namespace,
        PodRequests pods,
        LeaseRenewals leases,
        Consumer<String> problems)
        implements AutoCloseable {
    public static LoadSession open(
            ApiServer server, GatewayPlan.Client client, Consumer<String> problems)
            throws IOException, InterruptedException {
        var connector = new HttpConnector(server.endpoint(), client.protocol());
        HttpConnections connections =
                connector.open(client.connections(), client.streams()).reconnecting(connector);
        try {
            BenchNamespace namespace = BenchNamespace.create(connections);
            return new LoadSession(
                    server,
                    connector,
                    connections,
                    namespace,
                    new PodRequests(namespace.pods()),
                    new LeaseRenewals(namespace.leases(), connections.slots()),
                    problems);
        } catch (IOException | InterruptedException | RuntimeException e) {
            connections.close();
            throw e;
        }
    }

    public HttpLoad load(HttpLoad.RequestSource source) {
        return new HttpLoad(connections, source);
    }

    /// Deletes the namespace if the server goes on after the run.
    @Override
    public void close() {
        try (connections) {
            if (server.outlivesRun()) {
                deletePods();
                namespace.delete();
            }
        } catch (IOException | IllegalStateException e) {
            problems.accept(namespace.name() + " was not deleted: " + e.getMessage());
        } catch (InterruptedException e) {
            problems.accept(namespace.name() + " was not deleted");
            Thread.currentThread().interrupt();
        }
    }

    private void deletePods() throws InterruptedException {
        Measurement deleted = new FixedCountRun(load(pods.deleting()), pods.count()).run();
        deleted.firstFailure()
                .ifPresent(first -> problems.accept("pods were not deleted, first: " + first));
    }
}
