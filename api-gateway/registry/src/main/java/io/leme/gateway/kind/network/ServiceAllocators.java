package io.leme.gateway.kind.network;

import io.leme.gateway.kind.network.allocation.Allocators;
import io.leme.gateway.registry.generic.ResourceDependencies;
import io.leme.gateway.storage.ObjectStore;
import io.leme.gateway.storage.ObjectStores;
import io.leme.machinery.meta.GroupVersionKind;
import java.util.Optional;
import java.util.function.Function;

/// Opens the records of the allocated addresses and ports.
public final class ServiceAllocators {
    private ServiceAllocators() {}

    /// @param served finds the store of a served kind; not called before the first request
    public static ServiceAllocator open(
            ServiceNetwork network,
            ObjectStores stores,
            Function<GroupVersionKind, Optional<ObjectStore>> served,
            ResourceDependencies dependencies) {
        return new ServiceAllocator(
                network,
                Allocators.open(
                        network.ranges(),
                        network.nodePorts(),
                        stores,
                        served,
                        dependencies.clock()),
                dependencies.random());
    }
}
