package io.leme.controllers.scheduler.model;

import io.leme.machinery.apiclient.KubeObject;
import io.leme.machinery.meta.NamespacedName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// All nodes, and the place of each pod that is bound, assumed or nominated. A pod is assumed from
/// the choice of its node until the informer shows its binding.
public final class ClusterModel {
    private final Map<String, NodeInfo> byName = new HashMap<>();
    private final Map<NamespacedName, Placement> placements = new HashMap<>();
    private final Map<NamespacedName, Placement> nominations = new HashMap<>();
    private final Counts<String> imageHolders = new Counts<>();
    private final PodCensus census = new PodCensus(byName.values());
    private @Nullable List<NodeInfo> searchOrder;

    /// A pod on a node.
    public record Placement(PodFootprint pod, NodeInfo node) {}

    /// The nodes that exist. Zones take turns, so that any part of the list covers all of them.
    public List<NodeInfo> nodes() {
        if (searchOrder == null) {
            searchOrder = interleaveZones();
        }
        return searchOrder;
    }

    public Optional<NodeInfo> node(String name) {
        return Optional.ofNullable(byName.get(name)).filter(NodeInfo::exists);
    }

    public PodCensus census() {
        return census;
    }

    public long nodesWithImage(String image) {
        return imageHolders.get(image);
    }

    /// @param object empty if the node is gone
    /// @return whether anything has changed that filters read
    public boolean updateNode(String name, Optional<KubeObject> object) {
        NodeInfo node = byName.computeIfAbsent(name, NodeInfo::new);
        node.imageBytes().keySet().forEach(image -> imageHolders.add(image, -1));
        boolean changed = node.update(object);
        node.imageBytes().keySet().forEach(image -> imageHolders.add(image, 1));
        if (changed) {
            searchOrder = null;
        }
        dropIfUnused(node);
        return changed;
    }

    public Optional<Placement> placement(NamespacedName pod) {
        return Optional.ofNullable(placements.get(pod));
    }

    /// Puts a pod on a node, in place of any pod of its name.
    public Placement place(PodFootprint pod, String nodeName) {
        remove(pod.key());
        var placement = new Placement(pod, byName.computeIfAbsent(nodeName, NodeInfo::new));
        placements.put(pod.key(), placement);
        placement.node().add(pod);
        census.count(pod, placement.node(), 1);
        return placement;
    }

    public Optional<Placement> remove(NamespacedName pod) {
        Placement placement = placements.remove(pod);
        if (placement != null) {
            placement.node().remove(placement.pod());
            census.count(placement.pod(), placement.node(), -1);
            dropIfUnused(placement.node());
        }
        return Optional.ofNullable(placement);
    }

    public Optional<NodeInfo> nomination(NamespacedName pod) {
        return Optional.ofNullable(nominations.get(pod)).map(Placement::node);
    }

    /// Keeps room for a pod on a node, against pods that do not have a higher priority.
    ///
    /// @param nodeName empty to keep no room
    /// @return the nomination that this one replaces, unless they are equal
    public Optional<Placement> nominate(PodFootprint pod, String nodeName) {
        Placement before = nominations.remove(pod.key());
        if (before != null) {
            before.node().nominations().remove(pod.key());
            dropIfUnused(before.node());
        }
        if (!nodeName.isEmpty()) {
            NodeInfo node = byName.computeIfAbsent(nodeName, NodeInfo::new);
            node.nominations().put(pod.key(), pod);
            nominations.put(pod.key(), new Placement(pod, node));
        }
        return Optional.ofNullable(before).filter(old -> !old.equals(nominations.get(pod.key())));
    }

    private void dropIfUnused(NodeInfo node) {
        if (!node.exists() && node.pods().isEmpty() && node.nominated().isEmpty()) {
            byName.remove(node.name());
        }
    }

    private List<NodeInfo> interleaveZones() {
        var seenInZone = new Counts<String>();
        SortedMap<Long, List<NodeInfo>> rounds = new TreeMap<>();
        for (NodeInfo node : byName.values()) {
            if (node.exists()) {
                String zone = Objects.requireNonNullElse(node.label(SpreadConstraint.ZONE), "");
                rounds.computeIfAbsent(seenInZone.get(zone), _ -> new ArrayList<>()).add(node);
                seenInZone.add(zone, 1);
            }
        }
        return rounds.values().stream().flatMap(List::stream).toList();
    }
}
