package io.leme.simulation.network;

import io.leme.machinery.clock.MonotonicTime;
import io.leme.machinery.clock.Timers;
import io.leme.machinery.meta.NamespacedName;
import java.net.Socket;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The open connections of all Services. They have no timeout, because a program may keep one idle
/// for long. At the bound, a new one replaces the one that has been idle longest, so clients that
/// stall keep no others out.
///
/// Threads: any.
final class ProxyConnections implements AutoCloseable {
    /// A connection that was active within this time is not replaced.
    static final Duration MIN_IDLE = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(ProxyConnections.class);

    private final EndpointPods pods;
    private final PodServers servers;
    private final Timers clock;
    private final int maxConnections;
    private final Set<ProxyConnection> open = new HashSet<>();
    private MonotonicTime nextWarning = MonotonicTime.LONG_AGO;
    private boolean closed;

    ProxyConnections(EndpointPods pods, PodServers servers, Timers clock, int maxConnections) {
        this.pods = pods;
        this.servers = servers;
        this.clock = clock;
        this.maxConnections = maxConnections;
    }

    /// Serves a client in the background, or resets its connection.
    void serve(Socket client, NamespacedName service, PodBackend backend) {
        var connection = new ProxyConnection(client, service, backend, clock);
        if (!add(connection)) {
            connection.abort();
            return;
        }
        Thread.ofVirtual().name("proxy-connection").start(() -> run(connection));
    }

    /// The pod is read after the connection was added, so that its end can't be missed.
    private void run(ProxyConnection connection) {
        try {
            pods.reach(connection.backend())
                    .ifPresentOrElse(pod -> connection.serve(pod, servers), connection::abort);
        } finally {
            synchronized (this) {
                open.remove(connection);
            }
        }
    }

    private synchronized boolean add(ProxyConnection connection) {
        return !closed && (open.size() < maxConnections || makeRoom()) && open.add(connection);
    }

    private boolean makeRoom() {
        MonotonicTime now = clock.now();
        ProxyConnection idlest =
                Collections.min(open, Comparator.comparing(ProxyConnection::lastRead));
        if (!now.isBefore(nextWarning)) {
            nextWarning = now.plus(Duration.ofMinutes(1));
            LOG.warn(
                    "The proxy has {} connections; it resets idle ones, or else new ones.",
                    open.size());
        }
        if (now.isBefore(idlest.lastRead().plus(MIN_IDLE))) {
            return false;
        }
        idlest.abort();
        return open.remove(idlest);
    }

    synchronized void abortIf(Predicate<ProxyConnection> condition) {
        open.stream().filter(condition).forEach(ProxyConnection::abort);
    }

    @Override
    public synchronized void close() {
        closed = true;
        abortIf(_ -> true);
    }
}
