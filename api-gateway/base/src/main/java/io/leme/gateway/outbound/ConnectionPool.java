package io.leme.gateway.outbound;

import io.leme.machinery.clock.WaitLimit;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The open connections of a client. As in Go, a request never waits for a busy connection, but
/// gets a new one; so callers bound their concurrent requests.
///
/// Threads: any.
final class ConnectionPool {
    private static final int MAX_IDLE_PER_ROUTE = 25;

    private final ProxyRules proxies;
    private final Http2Options http2;
    private final TlsLibrary library;

    /// The lists are replaced and never changed. The oldest connection is first, so that those of a
    /// burst become idle.
    private final Map<ConnectionRoute, List<PooledConnection>> open = new ConcurrentHashMap<>();

    ConnectionPool(Map<String, String> environment, TlsLibrary library) {
        this.library = library;
        this.proxies = new ProxyRules(environment);
        this.http2 = Http2Options.of(environment);
    }

    ConnectionRoute route(OutboundRequest request) {
        DialOptions options = request.options();
        return new ConnectionRoute(
                request.url().origin(),
                options,
                options.egress().isPresent()
                        ? Optional.empty()
                        : options.proxy()
                                .or(() -> proxies.proxyFor(request.url(), options.address())));
    }

    /// An open connection, which is reserved for one request.
    Optional<PooledConnection> borrow(ConnectionRoute route) {
        return of(route).filter(PooledConnection::reserve).findFirst();
    }

    /// A new connection, which is reserved for one request.
    PooledConnection dial(ConnectionRoute route, WaitLimit limit)
            throws IOException, InterruptedException {
        PooledConnection made =
                new Dialer(route, http2, library, () -> closeIdle(route, MAX_IDLE_PER_ROUTE), limit)
                        .dial();
        open.merge(
                route,
                List.of(made),
                (old, added) -> Stream.concat(old.stream(), added.stream()).toList());
        var _ = made.channel().closeFuture().addListener(_ -> remove(route, made));
        return made;
    }

    void closeIdle() {
        open.keySet().forEach(this::closeIdle);
    }

    void closeIdle(ConnectionRoute route) {
        closeIdle(route, 0);
    }

    private void closeIdle(ConnectionRoute route, int kept) {
        of(route).filter(PooledConnection::isIdle).skip(kept).forEach(PooledConnection::retire);
    }

    private Stream<PooledConnection> of(ConnectionRoute route) {
        return open.getOrDefault(route, List.of()).stream();
    }

    private void remove(ConnectionRoute route, PooledConnection closed) {
        open.computeIfPresent(
                route, (_, all) -> all.stream().filter(each -> !each.equals(closed)).toList());
        open.remove(route, List.of());
    }
}
