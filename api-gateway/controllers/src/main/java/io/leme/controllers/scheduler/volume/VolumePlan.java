package io.leme.controllers.scheduler.volume;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// How the delayed claims of a pod get their volumes on one node.
///
/// @param existing the name of the volume for each claim that gets an existing one
/// @param provisioned the claims that get a new volume
public record VolumePlan(
        String node, Map<NamespacedName, String> existing, Set<NamespacedName> provisioned) {
    public boolean hasClaim(NamespacedName claim) {
        return provisioned.contains(claim) || existing.containsKey(claim);
    }

    /// Whether the volume is one of the existing ones, or is meant for one of the claims.
    public boolean concerns(KubeObject volume) {
        return existing.containsValue(volume.name())
                || volume.asVolume().claim().filter(this::hasClaim).isPresent();
    }

    Set<NamespacedName> claims() {
        Set<NamespacedName> claims = new TreeSet<>(provisioned);
        claims.addAll(existing.keySet());
        return claims;
    }

    public boolean isEmpty() {
        return existing.isEmpty() && provisioned.isEmpty();
    }
}
