package io.leme.gateway.server;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.http.RequestInterceptor;
import io.leme.gateway.http.connect.ContainerSimulation;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.server.snapshot.ResetParticipant;
import io.leme.machinery.backend.SimulatedServices;
import java.util.List;
import java.util.Optional;

/// The additions of a program to the gateway that it runs, as `leme up --nodes` adds a simulated
/// cluster. The gateway closes it after the port, and before the API.
public interface ApiExtension extends AutoCloseable {
    /// Adds nothing.
    ApiExtension NONE = new ApiExtension() {};

    /// Resources that are computed, not stored.
    default List<Resource> resources() {
        return List.of();
    }

    /// Containers that answer for logs, commands and ports in the place of kubelets.
    default Optional<ContainerSimulation> containers() {
        return Optional.empty();
    }

    /// Sees the requests of the port, but not those from within the process.
    default Optional<RequestInterceptor> interceptor() {
        return Optional.empty();
    }

    /// What stands behind the services of webhooks and aggregated API servers.
    default SimulatedServices services() {
        return SimulatedServices.NONE;
    }

    /// Mutates and validates the writes of stored objects, before the other plugins.
    default Optional<AdmissionPlugin> admission() {
        return Optional.empty();
    }

    /// If present, the gateway serves the kinds that save and reset the cluster.
    default Optional<ResetParticipant> resetParticipant() {
        return Optional.empty();
    }

    @Override
    default void close() {}
}
