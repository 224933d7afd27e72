package io.leme.bench.gateway;

import io.leme.bench.cluster.LocalGateway;
import io.leme.bench.cluster.ProcessUsage;
import io.leme.bench.http.ApiEndpoint;
import io.leme.bench.report.Figure;
import io.leme.common.lifecycle.Closer;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An API server and its store, which run in processes of this run until they are closed.
final class StartedServer implements ApiServer {
    private final ApiEndpoint endpoint;
    private final List<Long> processIds;
    private final Optional<LocalGateway> gateway;
    private final Closer closer;
    private final Map<Figure, Double> startFigures;

    /// Called as soon as the server is ready.
    ///
    /// @param startNanos [System#nanoTime] before the first process was started
    /// @param gateway empty if the server is another program
    /// @param closer ends the processes and deletes their data
    StartedServer(
            ApiEndpoint endpoint,
            List<Long> processIds,
            long startNanos,
            Optional<LocalGateway> gateway,
            Closer closer) {
        this.endpoint = endpoint;
        this.processIds = List.copyOf(processIds);
        this.gateway = gateway;
        this.closer = closer;
        this.startFigures =
                Map.of(
                        Figure.READY,
                        (System.nanoTime() - startNanos) / 1e6,
                        Figure.READY_CPU,
                        ProcessUsage.cpuSeconds(processIds));
    }

    @Override
    public String name() {
        return endpoint.name();
    }

    @Override
    public ApiEndpoint endpoint() {
        return endpoint;
    }

    @Override
    public List<Long> processIds() {
        return processIds;
    }

    @Override
    public Map<Figure, Double> startFigures() {
        return startFigures;
    }

    @Override
    public long liveHeapBytes() throws IOException, InterruptedException {
        return gateway.isPresent() ? gateway.get().liveHeapBytes() : -1;
    }

    @Override
    public boolean outlivesRun() {
        return false;
    }

    @Override
    public void close() {
        closer.close();
    }
}
