package io.leme.simulation.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A TCP port of a Service, with its frontends and backends.
///
/// Threads: one at a time, beside those of its listeners.
final class ProxiedPort {
    private final NamespacedName service;
    private final Dependencies dependencies;
    private final RoundRobin backends = new RoundRobin();
    private final Map<Entrance, Frontend> frontends = new EnumMap<>(Entrance.class);
    private volatile List<IpNetwork> sourceRanges = List.of();

    /// The listeners, connections and endpoints that all ports of the proxy share.
    ///
    /// @param clock cluster time
    record Dependencies(
            LoopbackListeners listeners,
            ProxyConnections connections,
            EndpointPods pods,
            InstantSource clock) {}

    /// The frontends that a port can have.
    enum Entrance {
        NODE_PORT,
        LOAD_BALANCER,
        /// A free port of the load balancer, in the place of one that can't be opened.
        SUBSTITUTE,
        /// A free port that the annotation has asked for.
        ANNOTATED;

        boolean isMovable() {
            return this == SUBSTITUTE || this == ANNOTATED;
        }

        boolean isOfLoadBalancer() {
            return this == LOAD_BALANCER || this == SUBSTITUTE;
        }
    }

    ProxiedPort(NamespacedName service, Dependencies dependencies) {
        this.service = service;
        this.dependencies = dependencies;
    }

    /// Reads the backends, and the settings of the Service.
    void update(JsonNode spec, String portName) {
        long affinitySeconds = spec.at("/sessionAffinityConfig/clientIP/timeoutSeconds").asLong(0);
        backends.update(
                dependencies.pods().of(service, portName), Duration.ofSeconds(affinitySeconds));
        sourceRanges =
                spec.path("loadBalancerSourceRanges")
                        .valueStream()
                        .flatMap(range -> IpNetwork.parse(range.asText().strip()).stream())
                        .toList();
    }

    boolean hasBackends() {
        return !backends.isEmpty();
    }

    boolean has(Entrance entrance) {
        return frontends.containsKey(entrance);
    }

    /// Gives the port a frontend, which listens if there are backends.
    ///
    /// @return the port of the frontend
    int open(Entrance entrance, InetSocketAddress address) throws IOException {
        Frontend frontend = frontends.get(entrance);
        if (frontend == null || !frontend.satisfies(address)) {
            close(entrance);
            frontend =
                    new Frontend(
                            dependencies.listeners(),
                            address,
                            entrance.isMovable(),
                            client -> accept(entrance, client));
            frontends.put(entrance, frontend);
        }
        return frontend.update(hasBackends());
    }

    private void accept(Entrance entrance, Socket client) {
        InetAddress source = client.getInetAddress();
        Optional<PodBackend> backend =
                admits(entrance, source)
                        ? backends.next(source, dependencies.clock().instant())
                        : Optional.empty();
        backend.ifPresentOrElse(
                found -> dependencies.connections().serve(client, service, found),
                () -> ProxyConnection.reset(client));
    }

    private boolean admits(Entrance entrance, InetAddress source) {
        List<IpNetwork> ranges = sourceRanges;
        return !entrance.isOfLoadBalancer()
                || ranges.isEmpty()
                || ranges.stream().anyMatch(range -> range.contains(new IpAddress(source)));
    }

    void resetSessions() {
        backends.reset();
    }

    void close(Entrance entrance) {
        Optional.ofNullable(frontends.remove(entrance)).ifPresent(Frontend::close);
    }

    void close() {
        Stream.of(Entrance.values()).forEach(this::close);
    }

    /// Picks the backends of a port in turn. With session affinity, a client keeps its backend
    /// while that is listed, until the client has not connected for the timeout.
    ///
    /// Threads: any.
    static final class RoundRobin {
        private static final int MAX_SESSIONS = 1024;

        /// The one that was used last is at the end.
        private final SequencedMap<InetAddress, Session> sessions = new LinkedHashMap<>();

        private List<PodBackend> backends = List.of();
        private Duration affinity = Duration.ZERO;
        private int turn;

        private record Session(PodBackend backend, Instant lastUse) {}

        /// @param timeout of the session affinity; zero for none
        synchronized void update(List<PodBackend> current, Duration timeout) {
            backends = current;
            affinity = timeout;
            sessions.values()
                    .removeIf(session -> timeout.isZero() || !current.contains(session.backend()));
        }

        synchronized boolean isEmpty() {
            return backends.isEmpty();
        }

        /// @param now cluster time
        synchronized Optional<PodBackend> next(InetAddress client, Instant now) {
            if (backends.isEmpty()) {
                return Optional.empty();
            }
            Session session = sessions.get(client);
            PodBackend backend =
                    session != null && now.isBefore(session.lastUse().plus(affinity))
                            ? session.backend()
                            : inTurn();
            if (affinity.isPositive()) {
                sessions.putLast(client, new Session(backend, now));
                if (sessions.size() > MAX_SESSIONS) {
                    sessions.pollFirstEntry();
                }
            }
            return Optional.of(backend);
        }

        private PodBackend inTurn() {
            turn %= backends.size();
            return backends.get(turn++);
        }

        /// Forgets the sessions, and begins again with the first backend.
        synchronized void reset() {
            sessions.clear();
            turn = 0;
        }
    }

    /// An address at which the port of a Service is reached. It does not listen while the port has
    /// no backends, so that connections are refused.
    ///
    /// Threads: one at a time.
    static final class Frontend {
        private final LoopbackListeners listeners;
        private final Consumer<Socket> handler;
        private final boolean movable;
        private InetSocketAddress address;
        private @Nullable ServerSocket listener;

        /// Whether the last attempt to listen has succeeded.
        private boolean usable;

        /// @param movable whether any free port will do if that of the address is taken, or is 0
        Frontend(
                LoopbackListeners listeners,
                InetSocketAddress address,
                boolean movable,
                Consumer<Socket> handler) {
            this.listeners = listeners;
            this.address = address;
            this.movable = movable;
            this.handler = handler;
        }

        boolean satisfies(InetSocketAddress wanted) {
            return movable
                    ? address.getAddress().equals(wanted.getAddress())
                    : address.equals(wanted);
        }

        /// Begins or ends to listen. The port is also tried before it is needed, so that it can be
        /// announced.
        ///
        /// @return the port
        int update(boolean listening) throws IOException {
            if (listener == null && (listening || !usable)) {
                usable = false;
                listener = open();
                address = new InetSocketAddress(address.getAddress(), listener.getLocalPort());
                usable = true;
            }
            if (!listening) {
                close();
            }
            return address.getPort();
        }

        private ServerSocket open() throws IOException {
            try {
                return listeners.open(address, handler);
            } catch (IOException taken) {
                if (!movable) {
                    throw taken;
                }
                return listeners.open(new InetSocketAddress(address.getAddress(), 0), handler);
            }
        }

        void close() {
            if (listener != null) {
                listeners.close(listener);
                listener = null;
            }
        }
    }
}
