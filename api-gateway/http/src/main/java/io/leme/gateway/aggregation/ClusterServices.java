package io.leme.gateway.aggregation;

import com.fasterxml.jackson.databind.JsonNode;
import io.leme.gateway.admission.ObjectLookup;
import io.leme.gateway.aggregation.ServiceEndpoints.ReadyEndpoint;
import io.leme.gateway.outbound.EgressSelector;
import io.leme.gateway.webhook.ServiceReference;
import io.leme.gateway.webhook.ServiceResolver;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.backend.SimulatedServices;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.view.ServiceType;
import io.leme.machinery.view.ServiceView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// Finds services by the objects of this cluster, as kube-apiserver does. The DNS of the machine is
/// asked only for external names, unless the operator wants otherwise, because it may be that of
/// another cluster.
///
/// Threads: any.
public final class ClusterServices implements ServiceResolver {
    private final ServiceEndpoints endpoints;
    private final SimulatedServices simulation;
    private final Routing routing;
    private final InetSocketAddress gateway;
    private final HostLookup hosts;
    private final RandomGenerator random;

    /// Where the connections to a service go.
    public enum Target {
        /// Its cluster IP, or its external name.
        CLUSTER_IP,
        /// One of its ready endpoints, for machines without kube-proxy.
        ENDPOINT
    }

    /// Where the connections go, and through which proxy.
    public record Routing(Target target, EgressSelector egress) {}

    /// Finds the address of a host name, or parses an address.
    @FunctionalInterface
    public interface HostLookup {
        InetAddress find(String host) throws UnknownHostException;
    }

    /// @param gateway where the gateway listens, which is the service `kubernetes`
    /// @param random chooses endpoints; thread-safe
    public ClusterServices(
            ObjectLookup objects,
            SimulatedServices simulation,
            Routing routing,
            InetSocketAddress gateway,
            HostLookup hosts,
            RandomGenerator random) {
        this.endpoints = new ServiceEndpoints(objects);
        this.simulation = simulation;
        this.routing = routing;
        this.gateway =
                gateway.getAddress().isAnyLocalAddress()
                        ? new InetSocketAddress(InetAddress.getLoopbackAddress(), gateway.getPort())
                        : gateway;
        this.hosts = hosts;
        this.random = random;
    }

    /// A resolver that asks the DNS for `NAME.NAMESPACE.svc`, and this one for what that lacks.
    public ServiceResolver afterDns() {
        return new ServiceResolver() {
            @Override
            public InetSocketAddress resolve(ServiceReference service) throws IOException {
                Optional<InetSocketAddress> named = byDns(service);
                return named.isPresent() ? named.get() : ClusterServices.this.resolve(service);
            }

            @Override
            public ServiceBackend backend(ServiceReference service) throws IOException {
                Optional<ServiceBackend> named = byDns(service).map(ServiceBackend.Network::new);
                return named.isPresent() ? named.get() : ClusterServices.this.backend(service);
            }

            @Override
            public EgressSelector egress() {
                return routing.egress();
            }
        };
    }

    @Override
    public EgressSelector egress() {
        return routing.egress();
    }

    private Optional<InetSocketAddress> byDns(ServiceReference service) {
        try {
            return Optional.of(new InetSocketAddress(hosts.find(service.host()), service.port()));
        } catch (UnknownHostException _) {
            return Optional.empty();
        }
    }

    @Override
    public ServiceBackend backend(ServiceReference service) throws IOException {
        Optional<ServiceBackend> simulated =
                simulation.backend(
                        new NamespacedName(service.namespace(), service.name()), service.port());
        return simulated.isPresent()
                ? simulated.get()
                : new ServiceBackend.Network(resolve(service));
    }

    @Override
    public InetSocketAddress resolve(ServiceReference service) throws IOException {
        if (service.equals(ServiceReference.GATEWAY)) {
            return gateway;
        }
        JsonNode spec =
                endpoints
                        .service(service)
                        .orElseThrow(() ->
                                new IOException("service \"" + service.name() + "\" not found"))
                        .path("spec");
        return switch (routing.target()) {
            case CLUSTER_IP -> clusterAddress(service, spec);
            case ENDPOINT -> endpoint(service, spec);
        };
    }

    private InetSocketAddress clusterAddress(ServiceReference service, JsonNode spec)
            throws IOException {
        if (ServiceType.EXTERNAL_NAME.is(spec.path("type"))) {
            return address(spec.path("externalName").asText(""), service.port());
        }
        var view = new ServiceView(spec);
        if (view.clusterIp().isEmpty() || view.isHeadless()) {
            throw new IOException("cannot route to service with ClusterIP \"None\"");
        }
        var _ = portName(service, spec);
        return address(view.clusterIp(), service.port());
    }

    /// Endpoints of the service's first family are preferred.
    private InetSocketAddress endpoint(ServiceReference service, JsonNode spec) throws IOException {
        if (ServiceType.EXTERNAL_NAME.is(spec.path("type"))) {
            throw new IOException("unsupported service type \"ExternalName\"");
        }
        List<ReadyEndpoint> ready =
                ServiceEndpoints.ready(endpoints.slices(service), portName(service, spec));
        if (ready.isEmpty()) {
            throw new IOException("no endpoints available for service \"" + service.name() + "\"");
        }
        String family = spec.at("/ipFamilies/0").asText("");
        List<ReadyEndpoint> preferred =
                ready.stream().filter(each -> each.addressType().equals(family)).toList();
        List<ReadyEndpoint> candidates = preferred.isEmpty() ? ready : preferred;
        ReadyEndpoint chosen = candidates.get(random.nextInt(candidates.size()));
        return address(chosen.address(), chosen.port());
    }

    private static String portName(ServiceReference service, JsonNode spec) throws IOException {
        return ServiceEndpoints.portName(spec, service.port())
                .orElseThrow(() ->
                        new IOException(
                                "no service port %d found for service \"%s\""
                                        .formatted(service.port(), service.name())));
    }

    private InetSocketAddress address(String host, int port) throws IOException {
        if (egress().cluster().isPresent()) {
            // The name is one of the network behind the proxy.
            return InetSocketAddress.createUnresolved(host, port);
        }
        try {
            return new InetSocketAddress(hosts.find(host), port);
        } catch (UnknownHostException unknown) {
            throw new IOException("dial tcp: lookup " + host + ": no such host", unknown);
        }
    }
}
