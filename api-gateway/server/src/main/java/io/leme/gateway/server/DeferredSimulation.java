package io.leme.gateway.server;

import io.leme.gateway.admission.AdmissionPlugin;
import io.leme.gateway.admission.AdmissionRequest;
import io.leme.gateway.admission.MutationRounds;
import io.leme.machinery.backend.ServiceBackend;
import io.leme.machinery.backend.SimulatedServices;
import io.leme.machinery.meta.NamespacedName;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// What an extension adds to the stages that were built before it: its Services and its admission
/// plugin. Until it is bound, and in a gateway without one, it does nothing.
///
/// Threads: any.
public final class DeferredSimulation implements SimulatedServices, AdmissionPlugin {
    private volatile SimulatedServices services = SimulatedServices.NONE;
    private volatile @Nullable AdmissionPlugin admission;

    public void bind(SimulatedServices simulated, Optional<AdmissionPlugin> plugin) {
        admission = plugin.orElse(null);
        services = simulated;
    }

    @Override
    public Optional<ServiceBackend> backend(NamespacedName service, int port) throws IOException {
        return services.backend(service, port);
    }

    @Override
    public void mutate(AdmissionRequest request, MutationRounds rounds) {
        AdmissionPlugin plugin = admission;
        if (plugin != null) {
            plugin.mutate(request, rounds);
        }
    }

    @Override
    public void validate(AdmissionRequest request) {
        AdmissionPlugin plugin = admission;
        if (plugin != null) {
            plugin.validate(request);
        }
    }
}
