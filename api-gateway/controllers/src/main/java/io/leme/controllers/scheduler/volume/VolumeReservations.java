package io.leme.controllers.scheduler.volume;

import io.leme.machinery.meta.NamespacedName;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// The plans of the assumed pods, which the informers may not show yet. They keep two claims from
/// getting one volume, and one claim from being provisioned for two nodes.
///
/// Threads: the scheduling loop.
public final class VolumeReservations {
    private final Map<NamespacedName, VolumePlan> byPod = new HashMap<>();

    public void reserve(NamespacedName pod, VolumePlan plan) {
        if (!plan.isEmpty()) {
            byPod.put(pod, plan);
        }
    }

    /// @return whether the pod had a reservation
    public boolean release(NamespacedName pod) {
        return byPod.remove(pod) != null;
    }

    Optional<String> selectedNode(NamespacedName claim) {
        return byPod.values().stream()
                .filter(plan -> plan.provisioned().contains(claim))
                .map(VolumePlan::node)
                .findAny();
    }

    /// The claim for which each reserved volume is meant.
    Map<String, NamespacedName> claimsByVolume() {
        Map<String, NamespacedName> claims = new HashMap<>();
        for (VolumePlan plan : byPod.values()) {
            plan.existing().forEach((claim, volume) -> claims.put(volume, claim));
        }
        return claims;
    }
}
