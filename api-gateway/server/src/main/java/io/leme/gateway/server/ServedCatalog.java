package io.leme.gateway.server;

import io.leme.gateway.controller.ApiPriorities;
import io.leme.gateway.controller.LocalApiServices;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.computed.PodBindings;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.release.RuntimeConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// All served resources: those of the store, those that are computed, and those of aggregated API
/// servers.
///
/// Threads: any.
final class ServedCatalog implements Supplier<ResourceCatalog> {
    private ResourceCatalog stored;
    private final List<Resource> computed;
    private final Set<GroupVersionResource> standIns = new HashSet<>();
    private final RuntimeConfig config;
    private List<Resource> remote = List.of();
    private volatile ResourceCatalog local;
    private volatile ResourceCatalog all;
    private volatile ResourceCatalog enabled;

    ServedCatalog(ResourceCatalog stored, List<Resource> computed, RuntimeConfig config) {
        this.config = config;
        this.stored = stored;
        this.computed = new ArrayList<>(computed);
        combine();
    }

    /// Includes the resources that are switched off, on which admission and controllers may depend.
    @Override
    public ResourceCatalog get() {
        return all;
    }

    /// The resources that clients of the port are served.
    ResourceCatalog enabled() {
        return enabled;
    }

    /// The enabled resources that the gateway serves itself. API services are always among them,
    /// because they register the others.
    ResourceCatalog local() {
        return local;
    }

    /// Those of [#local] that get an `APIService`. The resources of an extension stand in for
    /// add-ons such as metrics-server, which bring their own.
    synchronized ResourceCatalog registered() {
        return standIns.isEmpty() ? local : only(local, each -> !standIns.contains(each));
    }

    synchronized void addComputed(List<Resource> resources) {
        computed.addAll(resources);
        resources.forEach(each -> standIns.add(each.definition().resource()));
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
        all = withRemote(own);
        if (config.equals(RuntimeConfig.STANDARD)) {
            local = own;
            enabled = all;
        } else {
            local =
                    only(
                            own,
                            each -> config.serves(each) || each.equals(LocalApiServices.RESOURCE));
            enabled = withRemote(only(own, config::serves));
        }
    }

    private static ResourceCatalog only(
            ResourceCatalog catalog, Predicate<GroupVersionResource> wanted) {
        return new ResourceCatalog(
                catalog.all().stream()
                        .filter(each -> wanted.test(each.definition().resource()))
                        .toList());
    }

    private ResourceCatalog withRemote(ResourceCatalog own) {
        if (remote.isEmpty()) {
            return own;
        }
        List<Resource> resources = new ArrayList<>(own.all());
        for (Resource each : remote) {
            if (own.of(each.definition().resource().groupVersion()).isEmpty()) {
                resources.add(each);
            }
        }
        return new ResourceCatalog(resources);
    }
}
