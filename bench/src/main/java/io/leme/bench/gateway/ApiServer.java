package io.leme.bench.gateway;

import io.leme.bench.http.ApiEndpoint;
import io.leme.bench.report.Figure;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/// The API server under load.
public interface ApiServer extends AutoCloseable {
    /// Its name in the results.
    String name();

    ApiEndpoint endpoint() throws IOException;

    /// The ids of its process and then of those of its store; empty if they are not known.
    List<Long> processIds();

    /// Time and CPU time until it was ready; empty if this run did not start it.
    default Map<Figure, Double> startFigures() {
        return Map.of();
    }

    /// Size of the live heap in bytes; -1 if it is not known. Only a JVM of this run is asked: the
    /// JDK's tools ask with a signal that ends programs of other languages.
    default long liveHeapBytes() throws IOException, InterruptedException {
        return -1;
    }

    /// Whether it goes on after the run, which then has to delete what it has created.
    boolean outlivesRun();

    @Override
    void close() throws IOException;
}
