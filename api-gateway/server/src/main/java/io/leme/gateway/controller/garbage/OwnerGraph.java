package io.leme.gateway.controller.garbage;

import io.leme.gateway.registry.Resource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The objects of the cluster and their owners, one node per object. Guarded by the collector's
/// lock.
final class OwnerGraph {
    private final Map<String, OwnerGraphNode> nodes = new HashMap<>();
    private final Map<String, Set<String>> dependents = new HashMap<>();

    /// An object and its neighbours at one moment.
    ///
    /// @param owners those that are in the graph
    record Family(
            OwnerGraphNode node,
            Map<OwnerGraphNode.Owner, OwnerGraphNode> owners,
            List<OwnerGraphNode> dependents) {}

    void put(OwnerGraphNode changed) {
        OwnerGraphNode node = withSharedOwners(changed);
        remove(node.uid());
        nodes.put(node.uid(), node);
        for (OwnerGraphNode.Owner owner : node.owners()) {
            dependents.computeIfAbsent(owner.uid(), _ -> new LinkedHashSet<>()).add(node.uid());
        }
    }

    /// The dependents of an owner mostly have equal references, which are most of a node's memory.
    private OwnerGraphNode withSharedOwners(OwnerGraphNode node) {
        Set<String> siblings =
                node.owners().isEmpty() ? null : dependents.get(node.owners().getFirst().uid());
        OwnerGraphNode sibling = siblings == null ? null : nodes.get(siblings.iterator().next());
        return sibling != null && sibling.owners().equals(node.owners())
                ? node.sharing(sibling.owners())
                : node;
    }

    /// Whether the collector has nothing to do for an object: it holds no finalizer of it, and all
    /// its owners exist and don't wait for it. A later change of an owner queues it again.
    boolean isSettled(OwnerGraphNode node) {
        for (OwnerGraphNode.Owner owner : node.owners()) {
            OwnerGraphNode known = nodes.get(owner.uid());
            if (known == null || !known.matches(owner, node) || known.isForegroundDeleting()) {
                return false;
            }
        }
        return node.collectorFinalizers().isEmpty();
    }

    Optional<OwnerGraphNode> remove(String uid) {
        Optional<OwnerGraphNode> removed = Optional.ofNullable(nodes.remove(uid));
        removed.ifPresent(node -> {
            for (OwnerGraphNode.Owner owner : node.owners()) {
                Set<String> others = dependents.getOrDefault(owner.uid(), new HashSet<>());
                others.remove(uid);
                if (others.isEmpty()) {
                    dependents.remove(owner.uid());
                }
            }
        });
        return removed;
    }

    Optional<OwnerGraphNode> find(String uid) {
        return Optional.ofNullable(nodes.get(uid));
    }

    List<OwnerGraphNode> dependentsOf(String uid) {
        return dependents.getOrDefault(uid, Set.of()).stream().map(nodes::get).toList();
    }

    Family familyOf(OwnerGraphNode node) {
        Map<OwnerGraphNode.Owner, OwnerGraphNode> owners = new HashMap<>();
        for (OwnerGraphNode.Owner owner : node.owners()) {
            find(owner.uid())
                    .filter(each -> each.matches(owner, node))
                    .ifPresent(each -> owners.put(owner, each));
        }
        return new Family(node, owners, dependentsOf(node.uid()));
    }

    List<OwnerGraphNode> candidates() {
        return nodes.values().stream().filter(node -> !isSettled(node)).toList();
    }

    /// The uids of a resource's objects.
    Set<String> of(Resource resource) {
        Set<String> uids = new HashSet<>();
        nodes.forEach((uid, node) -> {
            if (node.resource().equals(resource)) {
                uids.add(uid);
            }
        });
        return uids;
    }
}
