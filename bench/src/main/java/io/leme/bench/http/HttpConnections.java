package io.leme.bench.http;

import io.netty.channel.EventLoopGroup;
import io.netty.handler.codec.http.HttpMethod;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Connections to one API server. A request names its slot, which has one request in flight and
/// belongs to one connection.
public final class HttpConnections implements AutoCloseable {
    private final EventLoopGroup loops;
    private final List<HttpConnection> connections;
    private final int slots;
    private final @Nullable Reconnector reconnector;

    HttpConnections(EventLoopGroup loops, List<HttpConnection> connections, int slotsEach) {
        this(loops, connections, connections.size() * slotsEach, null);
    }

    private HttpConnections(
            EventLoopGroup loops,
            List<HttpConnection> connections,
            int slots,
            @Nullable Reconnector reconnector) {
        this.loops = loops;
        this.connections = List.copyOf(connections);
        this.slots = slots;
        this.reconnector = reconnector;
    }

    /// The same connections, of which a closed one is replaced for its next request. Requests that
    /// were in flight on it still fail.
    public HttpConnections reconnecting(HttpConnector connector) {
        return new HttpConnections(
                loops, connections, slots, new Reconnector(() -> connector.connect(loops)));
    }

    /// The number of slots.
    public int slots() {
        return slots;
    }

    /// Sends a request without a body.
    public void send(int slot, HttpMethod method, String path, ResponseHandler handler) {
        send(slot, OutgoingRequest.of(method, path), handler);
    }

    /// Sends a request with JSON.
    public void send(
            int slot, HttpMethod method, String path, byte[] json, ResponseHandler handler) {
        send(slot, OutgoingRequest.of(method, path, json), handler);
    }

    public void send(int slot, OutgoingRequest request, ResponseHandler handler) {
        HttpConnection connection = connections.get(slot % connections.size());
        if (reconnector == null || connection.isOpen() || loops.isShuttingDown()) {
            connection.send(request, handler);
        } else {
            reconnector.send(connection, request, handler);
        }
    }

    /// Sends a request in the first slot, for a thread that waits for the response.
    public BlockingResponse call(OutgoingRequest request) {
        var response = new BlockingResponse();
        send(0, request, response);
        return response;
    }

    /// Reads nothing from now on, like a client whose process is suspended.
    public void stopReading() {
        connections.forEach(HttpConnection::stopReading);
    }

    /// Closes the sockets without waiting for unsent data, which fails all open requests.
    public void disconnect() {
        connections.forEach(HttpConnection::disconnect);
    }

    @Override
    public void close() {
        connections.forEach(HttpConnection::close);
        var _ = loops.shutdownGracefully(0, 500, TimeUnit.MILLISECONDS);
    }
}
