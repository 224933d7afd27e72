package io.leme.gateway.outbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.leme.machinery.clock.WaitLimit;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Sends requests to other servers. It needs no closing, because idle connections end by
/// themselves. Failures have the texts of Go, which people search for.
///
/// Threads: any. An interrupt cancels the request.
public final class OutboundClient {
    private static final int MAX_REDIRECTS = 10;
    private static final int MAX_ATTEMPTS = 7;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final Set<Integer> REDIRECTS_WITH_BODY = Set.of(307, 308);

    /// So much of the body of a redirect is read, so that its connection can be used again.
    private static final int MAX_DRAINED_BYTES = 2048;

    private final Map<String, String> environment;
    private final TlsLibrary library;
    private @Nullable ConnectionPool pool;

    /// With the proxies and the settings of HTTP/2 that the variables of the process name.
    public OutboundClient() {
        this(System.getenv());
    }

    OutboundClient(Map<String, String> environment) {
        this(environment, TlsLibrary.JDK);
    }

    /// @param environment the variables that name proxies and the settings of HTTP/2
    public OutboundClient(Map<String, String> environment, TlsLibrary library) {
        this.environment = environment;
        this.library = library;
    }

    /// Sends a request on a thread of its own, follows no redirect, and reads the response as text.
    public CompletableFuture<OutboundResponse<String>> fetchText(
            OutboundRequest request, Duration timeout, long maxBytes) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        var response = fetch(request, _ -> false, timeout, maxBytes);
                        return response.withBody(new String(response.body(), UTF_8));
                    } catch (IOException | InterruptedException failure) {
                        throw new CompletionException(failure);
                    }
                },
                Thread::startVirtualThread);
    }

    /// Ends the idle connections now.
    public void closeIdle() {
        pool().closeIdle();
    }

    /// Sends a request, and reads the whole response.
    ///
    /// @param follows whether a redirect to a URL is followed; if not, it is the response
    /// @param timeout until the last byte of the last response
    public OutboundResponse<byte[]> fetch(
            OutboundRequest first, Predicate<HttpUrl> follows, Duration timeout, long maxBytes)
            throws IOException, InterruptedException {
        var limit = new WaitLimit(timeout);
        OutboundRequest request = first;
        for (int i = 0; i < MAX_REDIRECTS; i++) {
            OutboundResponse<InboundBody> response = send(request, limit);
            try (InboundBody body = response.body()) {
                Optional<HttpUrl> next = location(response).filter(follows);
                if (next.isEmpty()) {
                    return response.withBody(
                            body.whole(maxBytes, limit)
                                    .orElseThrow(() ->
                                            new IOException(
                                                    "the response exceeds "
                                                            + maxBytes
                                                            + " bytes")));
                }
                var _ = body.whole(MAX_DRAINED_BYTES, limit);
                request =
                        request.redirected(
                                next.get(), REDIRECTS_WITH_BODY.contains(response.status()), first);
            }
        }
        throw new IOException("stopped after " + MAX_REDIRECTS + " redirects");
    }

    /// Sends a request, and follows no redirect. The caller closes the body, from any thread.
    ///
    /// @param timeout until the header of the response; the body may take any time
    public OutboundResponse<? extends InputStream> stream(OutboundRequest request, Duration timeout)
            throws IOException, InterruptedException {
        return send(request, new WaitLimit(timeout));
    }

    private OutboundResponse<InboundBody> send(OutboundRequest request, WaitLimit limit)
            throws IOException, InterruptedException {
        ConnectionPool connections = pool();
        ConnectionRoute route = connections.route(request);
        for (int attempt = 1; ; attempt++) {
            Optional<PooledConnection> open = connections.borrow(route);
            PooledConnection connection =
                    open.isPresent() ? open.get() : connections.dial(route, limit);
            var call = new OutboundCall(connection, open.isPresent(), request);
            try {
                return call.send(limit);
            } catch (IOException failure) {
                if (!connection.isHttp2()) {
                    // Without pings, each idle connection that has died too would cost a request.
                    connections.closeIdle(route);
                }
                if (!call.mayBeRepeated() || attempt == MAX_ATTEMPTS || limit.isOver()) {
                    throw failure;
                }
            }
        }
    }

    private static Optional<HttpUrl> location(OutboundResponse<?> response) throws IOException {
        try {
            return response.field("location")
                    .filter(text -> REDIRECTS.contains(response.status()) && !text.isEmpty())
                    .map(text ->
                            response.url().resolve(new String(text.getBytes(ISO_8859_1), UTF_8)));
        } catch (IllegalArgumentException wrong) {
            throw new IOException("failed to parse Location header: " + wrong.getMessage(), wrong);
        }
    }

    /// Made by the first request, so that a gateway that calls nobody loads nothing of it.
    private synchronized ConnectionPool pool() {
        if (pool == null) {
            pool = new ConnectionPool(environment, library);
        }
        return pool;
    }
}
