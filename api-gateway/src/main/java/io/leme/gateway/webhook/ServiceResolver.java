package io.leme.gateway.webhook;

import java.io.IOException;
import java.net.InetSocketAddress;

/// Finds where a service can be reached. It is asked for each call, so that changes take effect at
/// once.
@FunctionalInterface
public interface ServiceResolver {
    /// For a gateway that calls webhooks by their URLs only.
    ServiceResolver NONE =
            service -> {
                throw new IOException("service \"" + service.name() + "\" not found");
            };

    /// @return a resolved address
    /// @throws IOException with the reason if there is none
    InetSocketAddress resolve(ServiceReference service) throws IOException;
}
