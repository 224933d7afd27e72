package io.leme.bench.http;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Replaces connections that the server has closed, as client-go does. kube-apiserver closes one
/// that was idle for 90 s, such as while other servers take their turns.
///
/// Threads: any.
final class Reconnector {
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
                                (_, last) -> last != null && isUsable(last) ? last : connect.get())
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
