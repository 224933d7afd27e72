package io.leme.controllers.scheduler;

import io.leme.controllers.scheduler.model.ClusterModel;
import io.leme.controllers.scheduler.model.Counts;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.controllers.scheduler.model.SpreadConstraint;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/// PodTopologySpread for the constraints that are not required: prefers the domains that have the
/// fewest selected pods.
final class SpreadScore {
    private final PendingPod pod;
    private final List<NodeInfo> nodes;

    /// The nodes that are scored. With the pod's own constraints, these are the nodes that have all
    /// topology keys. With the default constraints they are all nodes, because many clusters have
    /// no zones.
    private final Predicate<NodeInfo> takesPart;

    private final double[] penalties;

    private SpreadScore(PendingPod pod, List<NodeInfo> nodes, Predicate<NodeInfo> takesPart) {
        this.pod = pod;
        this.nodes = nodes;
        this.takesPart = takesPart;
        this.penalties = new double[nodes.size()];
    }

    static long[] of(
            PendingPod pod, List<NodeInfo> nodes, ClusterModel model, SiblingSelectors siblings) {
        boolean usesDefaults = pod.spreadConstraints().isEmpty();
        List<SpreadConstraint> constraints =
                usesDefaults
                        ? siblings.of(pod.object())
                                .map(selector ->
                                        SpreadConstraint.defaults(pod.key().namespace(), selector))
                                .orElse(List.of())
                        : pod.spreadConstraints().stream()
                                .filter(each -> !each.required())
                                .toList();
        if (constraints.isEmpty()) {
            return NodeRanking.none();
        }
        var score =
                new SpreadScore(
                        pod,
                        nodes,
                        node -> usesDefaults || SpreadConstraint.allApplyTo(constraints, node));
        for (SpreadConstraint constraint : constraints) {
            score.addPenalties(constraint, model.census().selected(constraint.pods()));
        }
        return score.points();
    }

    /// A pod weighs more where there are many domains, and a large `maxSkew` evens the scores out.
    private void addPenalties(SpreadConstraint constraint, Counts<NodeInfo> selected) {
        String key = constraint.topologyKey();
        boolean isPerNode = key.equals(SpreadConstraint.HOSTNAME);
        Counts<String> byDomain = isPerNode ? new Counts<>() : byDomain(constraint, selected);
        double weight = Math.log(countDomains(key, isPerNode) + 2);
        for (int i = 0; i < penalties.length; i++) {
            NodeInfo node = nodes.get(i);
            String domain = node.label(key);
            if (domain != null) {
                long pods = isPerNode ? selected.get(node) : byDomain.get(domain);
                penalties[i] += pods * weight + constraint.maxSkew() - 1;
            }
        }
    }

    private Counts<String> byDomain(SpreadConstraint constraint, Counts<NodeInfo> selected) {
        var byDomain = new Counts<String>();
        selected.forEach((node, pods) -> {
            String domain = node.label(constraint.topologyKey());
            if (domain != null && takesPart.test(node) && constraint.includes(node, pod)) {
                byDomain.add(domain, pods);
            }
        });
        return byDomain;
    }

    private int countDomains(String key, boolean isPerNode) {
        int count = 0;
        Set<String> seen = new HashSet<>();
        for (NodeInfo node : nodes) {
            if (takesPart.test(node)
                    && (isPerNode || seen.add(Objects.requireNonNullElse(node.label(key), "")))) {
                count++;
            }
        }
        return count;
    }

    private long[] points() {
        long least = Long.MAX_VALUE;
        long most = 0;
        for (int i = 0; i < penalties.length; i++) {
            if (takesPart.test(nodes.get(i))) {
                least = Math.min(least, Math.round(penalties[i]));
                most = Math.max(most, Math.round(penalties[i]));
            }
        }
        long[] points = new long[penalties.length];
        for (int i = 0; i < points.length; i++) {
            if (takesPart.test(nodes.get(i))) {
                long lead = most + least - Math.round(penalties[i]);
                points[i] = most == 0 ? NodeRanking.MAX_SCORE : NodeRanking.MAX_SCORE * lead / most;
            }
        }
        return points;
    }
}
