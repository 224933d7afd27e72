package io.leme.controllers.scheduler.volume;

import io.leme.controllers.scheduler.filter.NodeFilter;
import io.leme.controllers.scheduler.filter.NodeRejection;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import io.leme.machinery.placement.NodeSelector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// VolumeBinding: the bound volumes of a pod must be reachable from the node, and each delayed
/// claim must find or get a volume there.
final class VolumeBindingFilter implements NodeFilter {
    private static final String UNREACHABLE =
            "node(s) didn't match PersistentVolume's node affinity";
    private static final String NO_VOLUME =
            "node(s) didn't find available persistent volumes to bind";
    private static final String NO_CAPACITY = "node(s) did not have enough free storage";

    private final List<NodeSelector> boundAffinities;
    private final List<DelayedClaim> delayed;

    VolumeBindingFilter(List<KubeObject> boundVolumes, List<DelayedClaim> delayed) {
        this.boundAffinities =
                boundVolumes.stream()
                        .flatMap(each -> NodeSelector.ofVolume(each).stream())
                        .toList();
        this.delayed =
                delayed.stream().sorted(Comparator.comparingLong(DelayedClaim::bytes)).toList();
    }

    @Override
    public @Nullable NodeRejection check(NodeInfo node) {
        List<String> reasons = new ArrayList<>();
        if (!boundAffinities.stream().allMatch(each -> each.matches(node.name(), node::label))) {
            reasons.add(UNREACHABLE);
        }
        VolumePlan plan = plan(node);
        delayed.stream()
                .filter(claim -> plan.provisioned().contains(claim.key()))
                .flatMap(claim -> whyNotProvisioned(claim, node).stream())
                .findFirst()
                .ifPresent(reasons::add);
        return reasons.isEmpty() ? null : new NodeRejection(Obstacle.VOLUMES, reasons, false);
    }

    /// Gives each claim an existing volume if there is one, the smallest claim first.
    VolumePlan plan(NodeInfo node) {
        Map<NamespacedName, String> existing = new HashMap<>();
        Set<NamespacedName> provisioned = new HashSet<>();
        for (DelayedClaim claim : delayed) {
            Optional<String> volume =
                    claim.selectedNode().isPresent()
                            ? Optional.empty()
                            : claim.volumeOn(node, existing.values());
            volume.ifPresentOrElse(
                    name -> existing.put(claim.key(), name), () -> provisioned.add(claim.key()));
        }
        return new VolumePlan(node.name(), existing, provisioned);
    }

    private static Optional<String> whyNotProvisioned(DelayedClaim claim, NodeInfo node) {
        if (!claim.selectedNode().orElse(node.name()).equals(node.name())
                || !claim.provisioning().isAllowedOn(node)) {
            return Optional.of(NO_VOLUME);
        }
        return claim.provisioning().hasCapacityOn(node)
                ? Optional.empty()
                : Optional.of(NO_CAPACITY);
    }
}
