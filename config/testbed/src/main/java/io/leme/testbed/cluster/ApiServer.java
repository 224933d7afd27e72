package io.leme.testbed.cluster;

import io.leme.testbed.http.ApiEndpoint;
import io.leme.testbed.report.Figure;
import java.io.IOException;
import java.util.Map;

/// A Kubernetes API server under load. Its own process comes first, followed by those of its store.
public sealed interface ApiServer extends ProcessGroup, AutoCloseable
        permits LocalApiServer, ExternalApiServer {
    /// Has the credentials of an administrator, and the name of the server in the results.
    ApiEndpoint endpoint() throws IOException;

    /// Time and CPU time until it was ready; empty if this run did not start it.
    Map<Figure, Double> startFigures();

    /// Whether it keeps running after the benchmark, which must then delete its objects.
    boolean outlivesRun();

    @Override
    void close();
}
