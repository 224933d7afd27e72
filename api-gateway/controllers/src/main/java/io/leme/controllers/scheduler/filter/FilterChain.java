package io.leme.controllers.scheduler.filter;

import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PodFootprint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// All filters of one pod. The first that rejects a node gives the reason.
public record FilterChain(PodFootprint pod, List<NodeFilter> filters) {
    /// The node must pass both with and without the pods that are nominated for it and do not have
    /// a lower priority, because they may or may not arrive.
    ///
    /// @return null if the node passes
    public @Nullable NodeRejection check(NodeInfo node) {
        if (node.nominated().isEmpty()) {
            return checkAsItIs(node);
        }
        List<PodFootprint> expected =
                node.nominated().stream()
                        .filter(other -> other.priority() >= pod.priority())
                        .filter(other -> !other.key().equals(pod.key()))
                        .toList();
        NodeRejection rejection;
        expected.forEach(other -> supposeAdded(other, node));
        try {
            rejection = checkAsItIs(node);
        } finally {
            expected.forEach(other -> supposeRemoved(other, node));
        }
        return rejection != null || expected.isEmpty() ? rejection : checkAsItIs(node);
    }

    /// Changes the node, so the caller must undo it with [#supposeRemoved].
    public void supposeAdded(PodFootprint other, NodeInfo node) {
        node.add(other);
        filters.forEach(filter -> filter.suppose(other, node, 1));
    }

    /// Changes the node, so the caller must undo it with [#supposeAdded].
    public void supposeRemoved(PodFootprint other, NodeInfo node) {
        node.remove(other);
        filters.forEach(filter -> filter.suppose(other, node, -1));
    }

    private @Nullable NodeRejection checkAsItIs(NodeInfo node) {
        for (NodeFilter filter : filters) {
            NodeRejection rejection = filter.check(node);
            if (rejection != null) {
                return rejection;
            }
        }
        return null;
    }
}
