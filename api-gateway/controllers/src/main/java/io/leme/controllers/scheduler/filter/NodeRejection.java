package io.leme.controllers.scheduler.filter;

import java.util.List;

/// Why a pod can't run on a node.
///
/// @param reasons in the words of kube-scheduler
/// @param preemptionMayHelp whether the removal of other pods could change it
public record NodeRejection(Obstacle obstacle, List<String> reasons, boolean preemptionMayHelp) {
    public static NodeRejection resolvable(Obstacle obstacle, String reason) {
        return new NodeRejection(obstacle, List.of(reason), true);
    }

    public static NodeRejection unresolvable(Obstacle obstacle, String reason) {
        return new NodeRejection(obstacle, List.of(reason), false);
    }
}
