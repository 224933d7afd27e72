package io.leme.gateway.registry;

import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionResource;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// All served resources, in the order of discovery.
///
/// Immutable: a change of the served kinds makes a new catalog.
public final class ResourceCatalog {
    private final Map<GroupVersionResource, Resource> resources = new LinkedHashMap<>();

    public ResourceCatalog(List<? extends Resource> resources) {
        for (Resource resource : resources) {
            Resource before = this.resources.put(resource.definition().resource(), resource);
            if (before != null) {
                throw new IllegalArgumentException(
                        "served twice: " + resource.definition().resource());
            }
        }
    }

    public Optional<Resource> find(GroupVersionResource resource) {
        return Optional.ofNullable(resources.get(resource));
    }

    public List<Resource> all() {
        return List.copyOf(resources.values());
    }

    /// The resources of one group and version; empty when it is not served.
    public List<Resource> of(GroupVersion groupVersion) {
        return resources.values().stream()
                .filter(resource ->
                        resource.definition().resource().groupVersion().equals(groupVersion))
                .toList();
    }

    /// In the order of the resources.
    public Set<GroupVersion> groupVersions() {
        Set<GroupVersion> groupVersions = new LinkedHashSet<>();
        resources.keySet().forEach(resource -> groupVersions.add(resource.groupVersion()));
        return groupVersions;
    }
}
