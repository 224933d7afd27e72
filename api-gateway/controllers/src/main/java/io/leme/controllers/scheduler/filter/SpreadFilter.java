package io.leme.controllers.scheduler.filter;

import io.leme.controllers.scheduler.model.ClusterModel;
import io.leme.controllers.scheduler.model.Counts;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.controllers.scheduler.model.PodFootprint;
import io.leme.controllers.scheduler.model.SpreadConstraint;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// PodTopologySpread for one required constraint: with the pod, its domain may have at most
/// `maxSkew` more selected pods than the domain with the fewest.
public final class SpreadFilter implements NodeFilter {
    private static final String REASON = "node(s) didn't match pod topology spread constraints";
    private static final NodeRejection SKEWED = NodeRejection.resolvable(Obstacle.TOPOLOGY, REASON);
    private static final NodeRejection UNLABELED =
            NodeRejection.unresolvable(Obstacle.NODE, REASON + " (missing required label)");
    private static final long UNKNOWN = -1;

    private final SpreadConstraint constraint;
    private final Predicate<NodeInfo> eligible;
    private final int ownCount;

    /// Has each eligible domain, also those without pods.
    private final Map<String, Long> podsByDomain = new HashMap<>();

    private long fewest = UNKNOWN;

    private SpreadFilter(
            SpreadConstraint constraint, Predicate<NodeInfo> eligible, PodFootprint pod) {
        this.constraint = constraint;
        this.eligible = eligible;
        this.ownCount = constraint.pods().contains(pod) ? 1 : 0;
    }

    public static List<NodeFilter> of(PendingPod pod, ClusterModel model) {
        List<SpreadConstraint> required =
                pod.spreadConstraints().stream().filter(SpreadConstraint::required).toList();
        List<NodeFilter> filters = new ArrayList<>();
        for (SpreadConstraint constraint : required) {
            var filter =
                    new SpreadFilter(
                            constraint,
                            node ->
                                    SpreadConstraint.allApplyTo(required, node)
                                            && constraint.includes(node, pod),
                            pod.footprint());
            Counts<NodeInfo> selected = model.census().selected(constraint.pods());
            model.nodes().forEach(node -> filter.add(node, selected.get(node)));
            filters.add(filter);
        }
        return filters;
    }

    @Override
    public @Nullable NodeRejection check(NodeInfo node) {
        String domain = node.label(constraint.topologyKey());
        if (domain == null) {
            return UNLABELED;
        }
        if (fewest == UNKNOWN) {
            boolean tooFewDomains = podsByDomain.size() < Math.max(1, constraint.minDomains());
            fewest = tooFewDomains ? 0 : Collections.min(podsByDomain.values());
        }
        long skew = podsByDomain.getOrDefault(domain, 0L) + ownCount - fewest;
        return skew > constraint.maxSkew() ? SKEWED : null;
    }

    @Override
    public void suppose(PodFootprint other, NodeInfo node, int delta) {
        if (constraint.pods().contains(other)) {
            add(node, delta);
        }
    }

    private void add(NodeInfo node, long pods) {
        String domain = node.label(constraint.topologyKey());
        if (domain != null && eligible.test(node)) {
            podsByDomain.merge(domain, pods, Long::sum);
            fewest = UNKNOWN;
        }
    }
}
