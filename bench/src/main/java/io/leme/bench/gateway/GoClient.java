package io.leme.bench.gateway;

import io.leme.bench.http.HttpConnections;
import io.leme.bench.http.HttpConnector;
import io.leme.bench.http.OutgoingRequest;
import io.leme.bench.load.Measurement;
import java.io.IOException;
import java.util.Map;
import java.util.function.LongFunction;

/// Connections that send requests with the headers of client-go. They ask for gzip, so they are for
/// requests whose responses are read only if they are errors, which are too short to be compressed.
public final class GoClient implements AutoCloseable {
    private final HttpConnections connections;

    public GoClient(HttpConnector connector, GatewayPlan.Client client)
            throws IOException, InterruptedException {
        HttpConnector withGzip = connector.withHeaders(Map.of("accept-encoding", "gzip"));
        this.connections =
                withGzip.open(client.connections(), client.streams()).reconnecting(withGzip);
    }

    /// @param requests by their numbers
    public HttpLoad load(LongFunction<OutgoingRequest> requests) {
        return new HttpLoad(
                connections,
                (target, slot, number, handler) ->
                        target.send(slot, requests.apply(number), handler));
    }

    /// Sends the requests with the numbers from 0 to below `count`, and measures them.
    public Measurement send(long count, LongFunction<OutgoingRequest> requests)
            throws InterruptedException {
        return new FixedCountRun(load(requests), count).run();
    }

    /// Sends requests that all have to succeed.
    ///
    /// @param what they are, for the message of a failure
    public void require(String what, long count, LongFunction<OutgoingRequest> requests)
            throws IOException, InterruptedException {
        new FixedCountRun(load(requests), count).require(what);
    }

    @Override
    public void close() {
        connections.close();
    }
}
