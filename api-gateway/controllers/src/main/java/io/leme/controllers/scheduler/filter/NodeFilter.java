package io.leme.controllers.scheduler.filter;

import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PodFootprint;
import org.jspecify.annotations.Nullable;

/// Decides for one pod which nodes it can run on.
public interface NodeFilter {
    /// @return null if the node passes
    @Nullable NodeRejection check(NodeInfo node);

    /// Adjusts the counts of this filter as if a pod were added to a node or removed from it, like
    /// kube-scheduler's `AddPod` and `RemovePod`.
    ///
    /// @param delta 1 or -1
    default void suppose(PodFootprint other, NodeInfo node, int delta) {}
}
