package io.leme.gateway.webhook;

import io.leme.machinery.backend.ServiceBackend;
import java.io.IOException;
import java.net.InetSocketAddress;

/// Finds where a service can be reached. It is asked for each call, so that changes take effect at
/// once.
@FunctionalInterface
public interface ServiceResolver {
    /// @return a resolved address
    /// @throws IOException with the reason if there is none
    InetSocketAddress resolve(ServiceReference service) throws IOException;

    /// What answers for a service, which in a simulated cluster need not be on the network.
    ///
    /// @throws IOException with the reason if nothing does
    default ServiceBackend backend(ServiceReference service) throws IOException {
        return new ServiceBackend.Network(resolve(service));
    }
}
