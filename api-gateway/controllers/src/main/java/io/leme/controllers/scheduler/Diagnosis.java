package io.leme.controllers.scheduler;

import io.leme.controllers.scheduler.filter.NodeRejection;
import io.leme.controllers.scheduler.filter.Obstacle;
import io.leme.controllers.scheduler.model.Counts;
import io.leme.controllers.scheduler.model.NodeInfo;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Collects why nodes were rejected, and sums it up in the words of kube-scheduler.
final class Diagnosis {
    private final int nodeCount;
    private final Counts<String> reasons = new Counts<>();
    private final Set<Obstacle> obstacles = EnumSet.noneOf(Obstacle.class);
    private final List<NodeInfo> resolvable = new ArrayList<>();

    Diagnosis(int nodeCount) {
        this.nodeCount = nodeCount;
    }

    void add(NodeInfo node, NodeRejection rejection) {
        rejection.reasons().forEach(reason -> reasons.add(reason, 1));
        obstacles.add(rejection.obstacle());
        if (rejection.preemptionMayHelp()) {
            resolvable.add(node);
        }
    }

    void add(String reason, int nodes) {
        reasons.add(reason, nodes);
    }

    Set<Obstacle> obstacles() {
        return obstacles;
    }

    /// The nodes on which preemption may help.
    List<NodeInfo> resolvable() {
        return resolvable;
    }

    String message() {
        List<String> counted = new ArrayList<>();
        reasons.forEach((reason, nodes) -> counted.add(nodes + " " + reason));
        Collections.sort(counted);
        return message(nodeCount, String.join(", ", counted));
    }

    static String message(int nodeCount, String reasons) {
        return "0/" + nodeCount + " nodes are available: " + reasons + ".";
    }
}
