package io.leme.bench.gateway;

import io.leme.testbed.cluster.ApiServer;
import io.leme.testbed.cluster.ResourceMeter;
import io.leme.testbed.cluster.Startup;
import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.http.HttpConnections;
import io.leme.testbed.http.HttpConnector;
import io.leme.testbed.http.HttpLoad;
import io.leme.testbed.http.OutgoingRequest;
import io.leme.testbed.load.Measurement;
import io.leme.testbed.load.Meter;
import io.leme.testbed.report.Figure;
import io.leme.testbed.report.ResultCollector;
import io.leme.testbed.report.Sample;
import java.io.IOException;
import java.util.Map;

/// Connections to an API server, and a namespace for the loads of one run. Both end with it.
///
/// @param name of the server, in the results
/// @param connector opens more connections to the same server
record LoadSession(
        String name,
        ApiServer server,
        HttpConnector connector,
        BenchNamespace namespace,
        PodRequests pods,
        LeaseRenewals leases,
        ResultCollector results)
        implements AutoCloseable {
    private static final int LEASES_PER_SLOT = 16;
    private static final double MEBIBYTE = 1 << 20;

    interface MeteredLoad {
        Measurement run(Meter meter) throws InterruptedException;
    }

    static LoadSession open(ApiServer server, GatewayPlan.Client client, ResultCollector results)
            throws IOException, InterruptedException {
        ApiEndpoint endpoint = server.endpoint();
        var connector = new HttpConnector(endpoint, client.protocol());
        var namespace =
                Startup.run(closer -> BenchNamespace.create(closer.add(client.open(connector))));
        return new LoadSession(
                endpoint.name(),
                server,
                connector,
                namespace,
                new PodRequests(namespace.pods()),
                new LeaseRenewals(namespace, LEASES_PER_SLOT, false),
                results);
    }

    HttpConnections connections() {
        return namespace.connections();
    }

    /// Opens connections that ask for gzip, as client-go does. Only errors can be read from them,
    /// because those are too short to be compressed.
    HttpConnections openWithGzip(GatewayPlan.Client client)
            throws IOException, InterruptedException {
        return client.open(connector.withHeaders(Map.of("accept-encoding", "gzip")));
    }

    HttpLoad load(HttpLoad.RequestSource source) {
        return new HttpLoad(connections(), source);
    }

    /// The current resource version of a collection.
    long version(String collection) throws IOException, InterruptedException {
        var page = connections().call(OutgoingRequest.get(collection + "?limit=1")).json(200);
        return page.at("/metadata/resourceVersion").asLong();
    }

    /// Runs a load, and adds its sample to the results.
    void measure(String scenario, int round, MeteredLoad load) throws InterruptedException {
        var meter = new ResourceMeter(server);
        Measurement measured = load.run(meter);
        addSample(scenario, round, measured, meter.figures(measured.operations()));
    }

    /// @param figures receives the rate, the latencies and the memory of the server
    void addSample(String scenario, int round, Measurement measured, Map<Figure, Double> figures) {
        figures.putAll(Figure.of(measured));
        server.residentBytes()
                .findFirst()
                .ifPresent(bytes -> {
                    figures.put(Figure.GATEWAY_MEMORY, bytes / MEBIBYTE);
                    figures.put(Figure.TOTAL_MEMORY, server.residentBytes().sum() / MEBIBYTE);
                });
        results.add(new Sample(scenario, name, round, figures, measured));
        results.addFailures(scenario, measured);
    }

    /// Deletes pods if the server outlives the run.
    void cleanUp(HttpLoad deletions, long count) throws InterruptedException {
        if (server.outlivesRun()) {
            results.addFailures("deleting pods", deletions.times(count).measure(Meter.NONE));
        }
    }

    /// Deletes the namespace if the server outlives the run.
    @Override
    public void close() {
        try (HttpConnections connections = connections()) {
            if (server.outlivesRun()) {
                cleanUp(connections.load(pods::delete), pods.count());
                namespace.delete();
            }
        } catch (IOException | IllegalStateException e) {
            results.addProblem(namespace.name() + " was not deleted: " + e.getMessage());
        } catch (InterruptedException e) {
            results.addProblem(namespace.name() + " was not deleted");
            Thread.currentThread().interrupt();
        }
    }
}
