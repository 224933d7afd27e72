package io.leme.gateway.server;

import io.leme.gateway.controller.ApiPriorities;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.computed.PodBindings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/// All served resources: those of the store, those that are computed, and those of aggregated API
/// servers.
///
/// Threads: any.
final class ServedCatalog implements Supplier<ResourceCatalog> {
    private ResourceCatalog stored;
    private final List<Resource> computed;
    private List<Resource> remote = List.of();
    private volatile ResourceCatalog local;
    private volatile ResourceCatalog all;

    ServedCatalog(ResourceCatalog stored, List<Resource> computed) {
        this.stored = stored;
        this.computed = new ArrayList<>(computed);
        combine();
    }

    @Override
    public ResourceCatalog get() {
        return all;
    }

    /// The resources that the gateway serves itself.
    ResourceCatalog local() {
        return local;
    }

    synchronized void addComputed(List<Resource> resources) {
        computed.addAll(resources);
        combine();
    }

    synchronized void setStored(ResourceCatalog catalog) {
        stored = catalog;
        combine();
    }

    /// @param resources those of a group and version that the gateway serves itself are left out
    synchronized void setRemote(List<Resource> resources) {
        remote = List.copyOf(resources);
        combine();
    }

    private void combine() {
        List<Resource> resources = new ArrayList<>(stored.all());
        resources.addAll(computed);
        PodBindings.of(stored).ifPresent(resources::add);
        resources.sort(
                Comparator.comparing(
                        each -> each.definition().resource().group(),
                        ApiPriorities::compareGroups));
        var own = new ResourceCatalog(resources);
        for (Resource each : remote) {
            if (own.of(each.definition().resource().groupVersion()).isEmpty()) {
                resources.add(each);
            }
        }
        local = own;
        all = remote.isEmpty() ? own : new ResourceCatalog(resources);
    }
}
