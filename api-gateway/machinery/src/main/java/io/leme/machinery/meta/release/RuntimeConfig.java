package io.leme.machinery.meta.release;

import io.leme.machinery.meta.GroupVersion;
import io.leme.machinery.meta.GroupVersionResource;
import java.util.Map;
import java.util.Set;

/// Which built-in resources clients are served, as `--runtime-config` says. Custom and aggregated
/// resources are never switched off.
///
/// @param disabledVersions the built-in versions that are switched off
/// @param resources whether it is served, for each resource that is named; this overrides its
///   version
public record RuntimeConfig(
        Set<GroupVersion> disabledVersions, Map<GroupVersionResource, Boolean> resources) {
    /// Nothing is switched off.
    public static final RuntimeConfig STANDARD = new RuntimeConfig(Set.of(), Map.of());

    public RuntimeConfig {
        disabledVersions = Set.copyOf(disabledVersions);
        resources = Map.copyOf(resources);
    }

    public boolean serves(GroupVersionResource resource) {
        return resources.getOrDefault(
                resource, !disabledVersions.contains(resource.groupVersion()));
    }
}
