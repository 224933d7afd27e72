package io.leme.gateway.webhook;

import io.leme.gateway.outbound.EgressProxy;
import io.leme.gateway.outbound.EgressSelector;
import io.leme.machinery.backend.ServiceBackend;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/// Finds where a service can be reached. It is asked for each call, so that changes take effect at
/// once.
@FunctionalInterface
public interface ServiceResolver {
    /// @return an address that is resolved, unless an egress proxy leads to it
    /// @throws IOException with the reason if there is none
    InetSocketAddress resolve(ServiceReference service) throws IOException;

    /// What answers for a service, which in a simulated cluster need not be on the network.
    ///
    /// @throws IOException with the reason if nothing does
    default ServiceBackend backend(ServiceReference service) throws IOException {
        return new ServiceBackend.Network(resolve(service));
    }

    /// The proxies that lead to services, and to webhooks outside the cluster.
    default EgressSelector egress() {
        return EgressSelector.NONE;
    }

    /// The gateway reaches itself without a proxy.
    default Optional<EgressProxy> egressTo(ServiceReference service) {
        return egress().cluster().filter(_ -> !service.equals(ServiceReference.GATEWAY));
    }
}
