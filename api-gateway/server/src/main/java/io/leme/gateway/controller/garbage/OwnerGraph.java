package io.leme.gateway.controller.garbage;

import io.leme.gateway.registry.Resource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The objects of the cluster and their owners, one node per object. Guarded by the collector's
/// lock.
final class OwnerGraph {
    private final Map<String, OwnerGraphNode> nodes = new HashMap<>();
    private final Map<Resource, Integer> counts = new HashMap<>();
    private final Map<String, Set<String>> dependents = new HashMap<>();

    /// The resources of the owners that have left the graph, by uid, while they have dependents.
    private final Map<String, Resource> departed = new HashMap<>();

    void put(OwnerGraphNode changed) {
        OwnerGraphNode node = withSharedOwners(changed);
        OwnerGraphNode before = nodes.put(node.uid(), node);
        count(node, 1);
        if (before != null) {
            count(before, -1);
        }
        if (before != null && before.owners().equals(node.owners())) {
            return;
        }
        for (OwnerGraphNode.Owner owner : node.owners()) {
            dependents.computeIfAbsent(owner.uid(), _ -> new LinkedHashSet<>()).add(node.uid());
        }
        if (before != null) {
            before.owners().stream()
                    .map(OwnerGraphNode.Owner::uid)
                    .filter(owner ->
                            node.owners().stream().noneMatch(each -> each.uid().equals(owner)))
                    .forEach(owner -> unlink(owner, node.uid()));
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
            if (known == null || !known.matches(owner, node) || known.awaitsDependents()) {
                return false;
            }
        }
        return !node.awaitsDependents();
    }

    Optional<OwnerGraphNode> remove(String uid) {
        Optional<OwnerGraphNode> removed = Optional.ofNullable(nodes.remove(uid));
        removed.ifPresent(node -> {
            count(node, -1);
            node.owners().forEach(owner -> unlink(owner.uid(), uid));
            if (dependents.containsKey(uid)) {
                departed.put(uid, node.resource());
            }
        });
        return removed;
    }

    private void unlink(String owner, String dependent) {
        Set<String> others = dependents.get(owner);
        if (others != null && others.remove(dependent) && others.isEmpty()) {
            dependents.remove(owner);
            departed.remove(owner);
        }
    }

    Optional<OwnerGraphNode> find(String uid) {
        return Optional.ofNullable(nodes.get(uid));
    }

    /// Where an owner was last seen, if it has left the graph.
    Optional<Resource> formerResourceOf(String uid) {
        return Optional.ofNullable(departed.get(uid));
    }

    Stream<OwnerGraphNode> dependentsOf(String uid) {
        return dependents.getOrDefault(uid, Set.of()).stream().map(nodes::get);
    }

    /// Returns the uids of a resource's objects that a list lacks. It searches the graph only if
    /// there are any.
    List<String> missingFrom(Resource resource, Set<String> listed) {
        long known =
                listed.stream()
                        .flatMap(uid -> find(uid).stream())
                        .filter(node -> node.resource().equals(resource))
                        .count();
        if (known == counts.getOrDefault(resource, 0)) {
            return List.of();
        }
        return nodes.values().stream()
                .filter(node -> node.resource().equals(resource) && !listed.contains(node.uid()))
                .map(OwnerGraphNode::uid)
                .toList();
    }

    private void count(OwnerGraphNode node, int added) {
        if (counts.merge(node.resource(), added, Integer::sum) == 0) {
            counts.remove(node.resource());
        }
    }
}
