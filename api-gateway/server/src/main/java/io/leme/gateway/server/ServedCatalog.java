package io.leme.gateway.server;

import io.leme.gateway.controller.ApiPriorities;
import io.leme.gateway.controller.LocalApiServices;
import io.leme.gateway.registry.Resource;
import io.leme.gateway.registry.ResourceCatalog;
import io.leme.gateway.registry.computed.PodBindings;
import io.leme.machinery.meta.GroupResource;
import io.leme.machinery.meta.GroupVersionResource;
import io.leme.machinery.meta.release.RuntimeConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// All served resources: those of the store, those that are computed, and those of aggregated API
/// servers.
///
/// Threads: any.
final class ServedCatalog implements Supplier<ResourceCatalog> {
    private static final Comparator<Resource> BY_GROUP =
            Comparator.comparing(
                    each -> each.definition().resource().group(), ApiPriorities::compareGroups);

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

    /// The stored resources, in the groups in which they are stored, by the prefixes of their keys.
    Map<String, GroupResource> byKeyPrefix(String root) {
        Map<String, GroupResource> found = new HashMap<>();
        for (Resource each : all.all()) {
            String name = each.definition().resource().resource();
            each.form()
                    .ifPresent(form ->
                            found.put(
                                    root + form.storageKey().substring("/registry".length()),
                                    new GroupResource(form.storedKind().group(), name)));
        }
        return found;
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
        return local.withFixed(
                local.fixed().stream()
                        .filter(each -> !standIns.contains(each.definition().resource()))
                        .toList(),
                BY_GROUP);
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
        List<Resource> resources = new ArrayList<>(stored.fixed());
        resources.addAll(computed);
        PodBindings.of(stored).ifPresent(resources::add);
        resources.sort(BY_GROUP);
        ResourceCatalog own = stored.withFixed(resources, BY_GROUP);
        all = withRemote(own);
        if (config.equals(RuntimeConfig.STANDARD)) {
            local = own;
            enabled = all;
        } else {
            local = own.only(each -> config.serves(each) || each.equals(LocalApiServices.RESOURCE));
            enabled = withRemote(own.only(config::serves));
        }
    }

    /// Aggregated resources come last, in their own order.
    private ResourceCatalog withRemote(ResourceCatalog own) {
        if (remote.isEmpty()) {
            return own;
        }
        List<Resource> resources = new ArrayList<>(own.fixed());
        Map<GroupVersionResource, Integer> ranks = new HashMap<>();
        for (Resource each : remote) {
            if (!own.serves(each.definition().resource().groupVersion())) {
                resources.add(each);
                ranks.put(each.definition().resource(), resources.size());
            }
        }
        Comparator<Resource> byRank =
                Comparator.comparingInt(
                        each -> ranks.getOrDefault(each.definition().resource(), 0));
        return own.withFixed(resources, byRank.thenComparing(BY_GROUP));
    }
}
