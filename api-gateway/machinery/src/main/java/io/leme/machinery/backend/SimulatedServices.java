package io.leme.machinery.backend;

import io.leme.machinery.meta.NamespacedName;
import java.io.IOException;
import java.util.Optional;

/// The Services of a simulated cluster.
@FunctionalInterface
public interface SimulatedServices {
    /// Those of a gateway that simulates nothing.
    SimulatedServices NONE = (_, _) -> Optional.empty();

    /// @return empty if the network decides: the Service or its port does not exist, or it may lead
    ///   to something other than simulated pods
    /// @throws IOException if no pod of the Service is ready
    Optional<ServiceBackend> backend(NamespacedName service, int port) throws IOException;
}
