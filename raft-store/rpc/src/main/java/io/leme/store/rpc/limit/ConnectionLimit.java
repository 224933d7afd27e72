package io.leme.store.rpc.limit;

import io.leme.store.base.StoreBudget;
import io.leme.store.base.Usage;
import io.leme.store.net.NettyPorts;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Counts the connections of some sockets, and the bytes that their streams and headers take.
///
/// Threads: any.
public final class ConnectionLimit {
    /// The largest headers of a request, as in Go's HTTP server.
    public static final int MAX_HEADER_BYTES = (1 << 20) + 4096;

    /// The newest surplus connections stay, so that a health check gets through a flood of others.
    static final int MAX_SURPLUS = 64;

    static final Duration SURPLUS_LIFETIME = Duration.ofSeconds(10);

    /// About the heap of an HTTP/2 connection with a few streams.
    private static final int CONNECTION_BYTES = 16 << 10;

    /// So many connections may be on their way to an event loop, or being closed, beyond the
    /// limits.
    static final int MAX_IN_TRANSIT = 16;

    /// The most connections that are open without being admitted. Netty accepts up to 16 at once.
    public static final int MAX_UNADMITTED = MAX_SURPLUS + MAX_IN_TRANSIT + 16;

    /// At least so many file descriptors are not for admitted connections: the peer port takes up
    /// to 160, and 256 are left to the JVM, the state and the log.
    private static final int OTHER_FILES = MAX_UNADMITTED + 160 + 256;

    private final long maxConnections;
    private final long maxStreamBytes;
    private final Duration surplusLifetime;
    private final SequencedSet<Channel> surplus = new LinkedHashSet<>();
    private final AcceptGate gate;
    private long connections;
    private long refusedConnections;
    private long streamBytes;
    private long refusedStreams;

    public ConnectionLimit(long maxConnections, long maxStreamBytes) {
        this(maxConnections, maxStreamBytes, SURPLUS_LIFETIME);
    }

    public ConnectionLimit(long maxConnections, long maxStreamBytes, Duration surplusLifetime) {
        this.surplusLifetime = surplusLifetime;
        this.maxConnections = maxConnections;
        this.maxStreamBytes = maxStreamBytes;
        this.gate = new AcceptGate(maxConnections + MAX_SURPLUS + MAX_IN_TRANSIT);
    }

    /// Also leaves file descriptors free, as etcd does: a member that can't open a file halts.
    ///
    /// @param maxFiles the limit of the process, less what the metrics URLs may take
    public static ConnectionLimit of(StoreBudget budget, long maxFiles) {
        long files = maxFiles - Math.min(maxFiles / 8 * 7, Math.max(OTHER_FILES, maxFiles / 8));
        return new ConnectionLimit(
                Math.min(files, budget.connectionBytes() / CONNECTION_BYTES), budget.streamBytes());
    }

    /// Has to be called for each listening socket, before it is registered. All must get the same
    /// event loop.
    public void guard(Channel socket) {
        socket.pipeline().addFirst(gate);
    }

    /// Counts a new connection until it closes. Has to be called on its event loop.
    public ConnectionAccount open(Channel connection) {
        ConnectionAccount account = new ConnectionAccount(this, connection);
        if (!account.isAdmitted()) {
            addSurplus(connection);
        }
        var _ = connection.closeFuture().addListener(_ -> account.close());
        return account;
    }

    public synchronized Usage connections() {
        return new Usage(connections, maxConnections, refusedConnections);
    }

    public synchronized Usage streamBytes() {
        return new Usage(streamBytes, maxStreamBytes, refusedStreams);
    }

    private void addSurplus(Channel connection) {
        Channel oldest;
        synchronized (this) {
            refusedConnections++;
            surplus.add(connection);
            oldest = surplus.size() > MAX_SURPLUS ? surplus.removeFirst() : null;
        }
        if (oldest != null) {
            NettyPorts.disconnect(oldest);
        }

        Future<?> end =
                connection
                        .eventLoop()
                        .schedule(
                                () -> endSurplus(connection),
                                surplusLifetime.toMillis(),
                                TimeUnit.MILLISECONDS);
        var _ =
                connection
                        .closeFuture()
                        .addListener(_ -> {
                            end.cancel(false);
                            removeSurplus(connection);
                        });
    }

    private void endSurplus(Channel connection) {
        if (removeSurplus(connection)) {
            NettyPorts.disconnect(connection);
        }
    }

    private synchronized boolean removeSurplus(Channel connection) {
        return surplus.remove(connection);
    }

    synchronized boolean tryAdmit(Channel connection) {
        if (connections >= maxConnections) {
            return false;
        }
        connections++;
        surplus.remove(connection);
        return true;
    }

    synchronized void closed() {
        connections--;
    }

    /// A connection has to leave half as much free as it holds, so that one can't take all.
    synchronized boolean tryReserve(long bytes, long heldBytes) {
        if (maxStreamBytes - streamBytes - bytes < heldBytes / 2) {
            refusedStreams++;
            return false;
        }
        streamBytes += bytes;
        return true;
    }

    synchronized void release(long bytes) {
        streamBytes -= bytes;
    }
}
