package io.leme.controllers.scheduler.filter;

import io.leme.controllers.informer.Informer;
import io.leme.controllers.scheduler.model.AffinityTerm;
import io.leme.controllers.scheduler.model.DomainCounts;
import io.leme.controllers.scheduler.model.NodeInfo;
import io.leme.controllers.scheduler.model.PendingPod;
import io.leme.controllers.scheduler.model.PodCensus;
import io.leme.controllers.scheduler.model.PodFootprint;
import io.leme.controllers.scheduler.model.PodSelection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// InterPodAffinity for required affinity: each term's domain must have a pod that all terms
/// select. While there is no such pod, one that its own terms select may go anywhere, or a group
/// with affinity to itself could never start.
public final class PodAffinityFilter implements NodeFilter {
    private static final NodeRejection UNMET =
            NodeRejection.unresolvable(
                    Obstacle.TOPOLOGY, "node(s) didn't match pod affinity rules");

    private final List<String> topologyKeys;
    private final PodSelection partners;
    private final boolean selectsItself;
    private final DomainCounts counts = new DomainCounts();

    private PodAffinityFilter(List<String> topologyKeys, PodSelection partners, PodFootprint pod) {
        this.topologyKeys = topologyKeys;
        this.partners = partners;
        this.selectsItself = partners.contains(pod);
    }

    /// Empty if the pod has no required affinity.
    public static Optional<NodeFilter> of(PendingPod pod, PodCensus census, Informer namespaces) {
        List<AffinityTerm> terms = pod.affinityTerms(AffinityTerm.Kind.REQUIRED_AFFINITY);
        return terms.stream()
                .map(term -> term.selection(namespaces))
                .reduce(PodSelection::and)
                .map(partners -> {
                    List<String> keys = terms.stream().map(AffinityTerm::topologyKey).toList();
                    var filter = new PodAffinityFilter(keys, partners, pod.footprint());
                    census.selected(partners).forEach(filter::add);
                    return filter;
                });
    }

    @Override
    public @Nullable NodeRejection check(NodeInfo node) {
        boolean isFirst = selectsItself && counts.isEmpty();
        for (String key : topologyKeys) {
            if (node.label(key) == null || (!isFirst && counts.get(key, node) == 0)) {
                return UNMET;
            }
        }
        return null;
    }

    @Override
    public void suppose(PodFootprint other, NodeInfo node, int delta) {
        if (partners.contains(other)) {
            add(node, delta);
        }
    }

    private void add(NodeInfo node, long pods) {
        topologyKeys.forEach(key -> counts.add(key, node, pods));
    }
}
