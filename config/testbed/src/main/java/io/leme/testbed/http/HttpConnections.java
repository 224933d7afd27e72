package io.leme.testbed.http;

import io.leme.testbed.load.Polling;
import io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Connections to one API server, or to the members of a cluster. A request names its slot, which
/// has one request in flight and belongs to one connection.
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

    /// Repeats a request until it gets the first of the status codes.
    ///
    /// @throws IOException if that takes too long, or it gets none of the codes
    public void awaitStatus(OutgoingRequest request, Duration longest, int... codes)
            throws IOException, InterruptedException {
        if (!Polling.until(longest, () -> call(request).status(codes) == codes[0])) {
            var _ = call(request).await(codes[0]);
        }
    }

    /// @param requests by their numbers
    public HttpLoad load(LongFunction<OutgoingRequest> requests) {
        return new HttpLoad(this, (_, number) -> requests.apply(number));
    }

    /// Sends requests that must all succeed. `what` names them in an error.
    public void require(String what, long count, LongFunction<OutgoingRequest> requests)
            throws InterruptedException {
        load(requests).times(count).require(what);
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

    /// Replaces connections that the server has closed, as client-go does. kube-apiserver closes
    /// one that was idle for 90 s, such as while other servers take their turns.
    ///
    /// Threads: any.
    static final class Reconnector {
        private final Supplier<CompletableFuture<HttpConnection>> connect;

        /// The latest replacement of each original connection.
        private final Map<HttpConnection, CompletableFuture<HttpConnection>> replacements =
                new ConcurrentHashMap<>();

        /// @param connect makes connections that end with the event loops of the original ones
        Reconnector(Supplier<CompletableFuture<HttpConnection>> connect) {
            this.connect = connect;
        }

        /// Sends a request on the replacement of a closed connection.
        void send(HttpConnection closed, OutgoingRequest request, ResponseHandler handler) {
            // Not at once: the handler may send the next request, which fails too.
            var _ =
                    replacements
                            .compute(
                                    closed,
                                    (_, last) ->
                                            last != null && isUsable(last) ? last : connect.get())
                            .whenCompleteAsync(
                                    (connection, failure) -> {
                                        if (failure == null) {
                                            connection.send(request, handler);
                                        } else {
                                            handler.failed(failure);
                                        }
                                    },
                                    closed.eventLoop());
        }

        private static boolean isUsable(CompletableFuture<HttpConnection> connection) {
            return !connection.isDone()
                    || (!connection.isCompletedExceptionally() && connection.join().isOpen());
        }
    }
}
