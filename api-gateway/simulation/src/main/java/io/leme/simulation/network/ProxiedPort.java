package io.leme.simulation.network;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.meta.format.IpAddress;
import io.leme.machinery.meta.format.IpNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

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
        Optional<Backend> backend =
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
}
